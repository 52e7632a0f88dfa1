/// The load generator: few threads, many connections, and every reply is checked.
///
/// A {@link Load} drives its connections with one {@link RequestSource} each. It keeps a fixed number of requests in
/// flight, or sends at a fixed rate. A {@link Generator} runs several loads, each in its own thread. A reply that is
/// out of order fails the run. Requests are encoded once with the client codec of `core` and then patched, so that
/// the generator takes little CPU time from the servers.
///
/// Without a rate, this is a closed loop: a stalled server gets no new requests. The percentiles are then lower than
/// those that clients with a fixed arrival rate would see.
///
/// {@link RetryingWriters} are separate: few clients that reconnect and retry, for ZooKeeper's protocol and for etcd.
@NullMarked
package io.quorate.benchmark.load;

import org.jspecify.annotations.NullMarked;
