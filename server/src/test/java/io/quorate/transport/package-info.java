/// Tests of the transport, with real sockets on loopback. To show that something does not happen, prefer not to
/// wait for a time: trigger a later event on the same event loop, and wait for that.
@NullMarked
package io.quorate.transport;

import org.jspecify.annotations.NullMarked;
