package io.quorate.transport.election;

import io.quorate.transport.HostNames;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Where to dial one peer of the election port.
///
/// A name's last address is dialed only while an election needs the peer, as ZooKeeper dials only then. The address of
/// a deleted pod can pass to a server of another ensemble, which would take this server for one of its members.
final class PeerAddresses {
    private static final int MAX_FORMER = 8;
    private static final long NEEDED_NANOS = TimeUnit.SECONDS.toNanos(3);

    private List<InetSocketAddress> configured = List.of();
    private List<InetSocketAddress> inHello = List.of();

    /// The peer's addresses in earlier configurations, unless another server has them now. The peer may have
    /// missed the reconfiguration.
    private final LinkedHashSet<InetSocketAddress> former = new LinkedHashSet<>();

    private List<InetSocketAddress> lastDialed = List.of();
    private int dials;
    private long neededUntilNanos = System.nanoTime();

    /// @param taken the addresses of all servers in the same configuration
    /// @return whether the peer has lost an address
    boolean configure(List<InetSocketAddress> addresses, Set<InetSocketAddress> taken) {
        List<InetSocketAddress> before = configured;
        configured = List.copyOf(addresses);
        former.addAll(before);
        former.removeAll(taken);
        while (former.size() > MAX_FORMER) {
            former.removeFirst();
        }
        boolean hasMoved = !configured.containsAll(before);
        if (hasMoved) {
            inHello = List.of();
            dials = 0;
        }
        return hasMoved;
    }

    boolean isConfigured() {
        return !configured.isEmpty();
    }

    /// A peer repeats its hello faster than a dial times out. Behind NAT, the hello has an address that leads nowhere,
    /// so a repetition must not keep the configured address from its turn.
    void onHello(List<InetSocketAddress> addresses) {
        if (!addresses.equals(inHello)) {
            inHello = addresses;
            dials = 0;
        }
    }

    /// The next dial begins with the addresses that have worked.
    void onAnswer() {
        former.clear();
        dials = Math.max(0, candidates().indexOf(lastDialed));
    }

    /// The addresses in the peer's hello are newer than the configuration, but may be unreachable from here.
    List<InetSocketAddress> next() {
        List<List<InetSocketAddress>> candidates = candidates();
        lastDialed = candidates.get(Math.floorMod(dials++, candidates.size()));
        return lastDialed;
    }

    private List<List<InetSocketAddress>> candidates() {
        return Stream.of(inHello, configured, List.copyOf(former))
                .filter(candidate -> !candidate.isEmpty())
                .toList();
    }

    void markNeeded() {
        neededUntilNanos = System.nanoTime() + NEEDED_NANOS;
    }

    boolean isNeeded() {
        return System.nanoTime() - neededUntilNanos < 0;
    }

    CompletableFuture<InetAddress> lookUp(String host) {
        return isNeeded() ? HostNames.SYSTEM.lookUp(host) : HostNames.SYSTEM.lookUpCurrent(host);
    }
}
