/// A ZooKeeper-compatible ensemble inside a test, in milliseconds, with every fault on call:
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
/// Without JUnit, {@link io.quorate.test.Zk#start()} does the same. The servers run in the test's own process; their
/// classes have a class loader of their own, so they clash with nothing on the class path. Before Java 21 they
/// run in a process of their own.
@NullMarked
package io.quorate.test;

import org.jspecify.annotations.NullMarked;
