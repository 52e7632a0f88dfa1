/// Real servers and connections under every fault that one machine can inject, verified by the simulation's
/// checkers.
///
/// The package `harness` provides servers, proxies and signals. The module `simulation` provides the clients
/// ({@link io.quorate.simulation.client.Clients}), which run here on sockets and in real time, the reference
/// implementation, and the history checkers.
///
/// A run passes only if one history, the txns in the servers' logs, explains every reply.
///
/// A seed does not reproduce a run: it only chooses the requests and the faults. To debug a failure, read the
/// servers' logs, which are kept.
@NullMarked
package io.quorate.acceptance.storm;

import org.jspecify.annotations.NullMarked;
