/// A whole ensemble in the memory of one process, for tests of applications.
///
/// {@link io.quorate.test.server.Commands} is all that others need. The servers are the core itself; what it wants done
/// is done here without ports between servers, by one thread
/// ({@link io.quorate.test.server.EnsembleThread}). Only clients have real sockets.
///
/// Promises that nothing but a fault that a test asked for ends a session or an epoch: the servers' clock
/// ({@link io.quorate.test.server.Timeline}) waits for whatever the machine is busy with. What a newcomer gets wrong:
/// everything but the ensemble and its thread belongs to that thread, so nothing may block there.
@NullMarked
package io.quorate.test.server;

import org.jspecify.annotations.NullMarked;
