/// The HTTP admin server: commands, health checks, metrics, snapshots, and pages from other jars.
///
/// {@link io.quorate.transport.web} implements HTTP, and {@link io.quorate.admin} builds the replies. If the port is
/// in use, the server still serves clients. The console is not in this package; it is loaded as a service.
@NullMarked
package io.quorate.runtime.http;

import org.jspecify.annotations.NullMarked;
