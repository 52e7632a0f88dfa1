/// Runs a server: reads its configuration, owns its threads and its clock, and connects the core to storage,
/// the transport and the admin interfaces.
///
/// Only one thread drives the replica ({@link io.quorate.runtime.loop.ReplicaLoop}), and effects are executed
/// in the order in which the core emits them. A failure that could make the server incorrect ends the process
/// ({@link io.quorate.runtime.lifecycle.FatalErrorHandler}). Rules about sessions, txns or peers belong in the
/// core, not here.
@NullMarked
package io.quorate.runtime;

import org.jspecify.annotations.NullMarked;
