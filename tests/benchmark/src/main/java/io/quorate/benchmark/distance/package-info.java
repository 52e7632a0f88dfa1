/// Distance between servers of this machine: proxies that hold back what servers say to each other.
///
/// A {@link DelayingProxy} behaves as a network does in which a packet takes a while: bytes arrive late and in order,
/// a connection takes a round trip to open, a port where nobody listens refuses, and the end of a process is noticed
/// later. Loss of packets and the way in which TCP finds out how much a network can carry are not there.
@NullMarked
package io.quorate.benchmark.distance;

import org.jspecify.annotations.NullMarked;
