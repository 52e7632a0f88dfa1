/// A ZooKeeper-compatible ensemble for tests, which starts in milliseconds and injects faults on request:
///
/// ```
/// @ZkTest(servers = 3)
/// void anotherWorkerTakesOver(Zk zk) {
///     Worker first = new Worker(zk.connectString());
///     Worker second = new Worker(zk.connectString());
///     zk.expire(first.sessionId());
///     second.awaitWork();
/// }
/// ```
///
/// Without JUnit, use {@link io.quorate.test.Zk#start()}. The servers run in the test's process, in a separate
/// class loader, so they do not conflict with anything on the class path. If the test runs on a Java older than
/// 21, all ensembles of its JVM run in one child process.
@NullMarked
package io.quorate.test;

import org.jspecify.annotations.NullMarked;
