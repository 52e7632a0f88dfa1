/// Main classes with ZooKeeper's names, and in its packages, for whoever starts them by name: test harnesses, charts,
/// cron jobs, runbooks. Each takes ZooKeeper's arguments and hands them to ours.
///
/// Relies on the server and the shell. Promises ZooKeeper's exit codes where scripts look at them.
///
/// What a newcomer gets wrong: this is no library. Applications that embed a server of ours have ZooKeeper's client
/// beside it, and these classes would hide some of that; so only the distribution has this jar.
@NullMarked
package org.apache.zookeeper;

import org.jspecify.annotations.NullMarked;
