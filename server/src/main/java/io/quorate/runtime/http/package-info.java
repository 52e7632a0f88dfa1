/// The HTTP admin server: ZooKeeper's commands, health checks, metrics, snapshots, and pages from
/// other jars, such as the console. {@link io.quorate.transport.web} implements HTTP.
///
/// If the port is in use, the server still serves clients.
@NullMarked
package io.quorate.runtime.http;

import org.jspecify.annotations.NullMarked;
