/// A small client without dependencies. {@link io.quorate.client.Coordinator} has locks, elections and a registry;
/// {@link io.quorate.client.Client} has the plain requests, with sessions, reconnects, watches and a chroot.
///
/// Relies on the codecs of {@link io.quorate.protocol.client}. A session has one thread that connects and reads,
/// one that writes, and one for the listener. Promises that requests take effect and are answered in the order of
/// the calls, that the client reconnects within the session timeout and restores its watches, and that the
/// listener receives the event of a change before any reply shows the change.
///
/// Note: futures complete on the thread that reads, so a dependent stage must not wait for
/// another call of the same client; the listener may.
@NullMarked
package io.quorate.client;

import org.jspecify.annotations.NullMarked;
