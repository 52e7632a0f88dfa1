/// Main classes with ZooKeeper's names and packages, for programs that start them by name: test harnesses,
/// charts, cron jobs, runbooks. Each accepts ZooKeeper's arguments and passes them to the Quorate equivalent.
///
/// Relies on the server and the shell. Returns ZooKeeper's exit codes where scripts check them.
///
/// This is not a library. An application that embeds a Quorate server also has ZooKeeper's client on its class
/// path, and these classes would shadow some of its classes. So only the distribution contains this jar.
@NullMarked
package org.apache.zookeeper;

import org.jspecify.annotations.NullMarked;
