/// Tests Quorate the way ZooKeeper's users work: the tutorial, old and new Java clients, Curator and kazoo; killed
/// and restarted servers; mixed ensembles; full disks and corrupt files.
///
/// The package `harness` provides the servers. The package `storm` checks client histories against the simulation's
/// reference implementation.
///
/// The tests observe only what a user can see: client protocols, files, logs and exit codes.
///
/// These tests are slow. Anything that a unit test can show belongs in a unit test.
@NullMarked
package io.quorate.acceptance;

import org.jspecify.annotations.NullMarked;
