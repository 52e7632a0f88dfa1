/// Simulated clients: sessions with random operations, watches and reconnects.
///
/// They use {@code world} for connections and {@code history} to record requests and replies. A client knows
/// only what it has received; it must not inspect servers.
@NullMarked
package io.quorate.simulation.client;

import org.jspecify.annotations.NullMarked;
