/// Runs Quorate and ZooKeeper servers for tests, with real ports, directories and logs.
///
/// A test gets an {@link io.quorate.acceptance.harness.Ensemble} from a {@link io.quorate.acceptance.harness.Testbed}
/// and connects any client to it. Each server starts from a `zoo.cfg`. By default it is embedded in the test's JVM,
/// which costs a fraction of the CPU time. A test of crashes, signals, scripts or JVM options calls {@link
/// io.quorate.acceptance.harness.Member#asProcess}: Quorate then runs from the archive through `zkServer.sh`, and
/// ZooKeeper from its main class.
///
/// {@link io.quorate.acceptance.harness.Fault} lists the faults of processes, links and disks, and
/// {@link io.quorate.acceptance.harness.FileFault} the damage in files. Add a new fault there. A test can also fill a
/// disk ({@link io.quorate.acceptance.harness.Volume}), or control single connections
/// ({@link io.quorate.acceptance.harness.EnsembleProxies}).
///
/// The package needs `tar`, `bash` and the archive of the module `dist`. It uses only loopback.
///
/// No process outlives the test's JVM, even if that is killed. After a failed test, the servers' files are kept.
///
/// Tests do not sleep: {@link io.quorate.harness.Eventually} polls until a condition holds. Its timeout only guards
/// against hangs.
@NullMarked
package io.quorate.acceptance.harness;

import org.jspecify.annotations.NullMarked;
