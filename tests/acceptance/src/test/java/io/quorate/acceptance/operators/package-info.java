/// Interfaces for operators: four-letter words, HTTP commands, the console, the audit log, and packages.
///
/// ZooKeeper's replies in the same situation are the reference. `MonitoringRepliesTest` lists the intended
/// differences.
@NullMarked
package io.quorate.acceptance.operators;

import org.jspecify.annotations.NullMarked;
