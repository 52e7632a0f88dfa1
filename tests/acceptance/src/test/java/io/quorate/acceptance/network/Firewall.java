package io.quorate.acceptance.network;

import io.quorate.acceptance.harness.Member;
import java.time.Duration;

/// Drops packets on the router of a {@link Network}. The sender gets no error. Packets of clients always pass.
public final class Firewall {
    private final Namespace router;

    Firewall(Namespace router) {
        this.router = router;
    }

    void install() {
        nft("""
                add table faults
                add chain faults peers { type filter hook forward priority 0; }
                add chain faults services { type filter hook input priority 0; }
                add set faults outage { type inet_proto; flags timeout; }
                add rule faults peers ip protocol @outage counter drop
                """);
    }

    public void dropFrom(Member member) {
        dropBetweenServers("ip saddr " + Network.address(member));
    }

    public void dropTo(Member member) {
        dropBetweenServers("ip daddr " + Network.address(member));
    }

    public void dropAtRandom(int percent) {
        dropBetweenServers("numgen random mod 100 < " + percent);
    }

    /// Returns at once. The kernel ends the outage, so its length is exact on a busy machine, too.
    public void dropAllFor(Duration length) {
        nft("add element faults outage { tcp timeout " + length.toMillis() + "ms }");
    }

    /// @param address of a name server or the KDC
    public void dropToService(String address) {
        nft("add rule faults services ip daddr " + address + " counter drop");
    }

    /// Drops the packets of each connection that has once been idle for this time. Call this before the servers
    /// connect: the kernel sets the timeout of a connection when a packet passes.
    public void forgetConnectionsAfter(Duration idle) {
        String _ = router.run("""
                echo 0 >/proc/sys/net/netfilter/nf_conntrack_tcp_loose
                echo %d >/proc/sys/net/netfilter/nf_conntrack_tcp_timeout_established
                """.formatted(idle.toSeconds()));
        dropBetweenServers("ct state invalid");
    }

    /// The rules, each with the number of packets that it has dropped.
    public String rules() {
        return router.run("nft list table faults");
    }

    private void dropBetweenServers(String match) {
        nft("add rule faults peers " + match + " counter drop");
    }

    private void nft(String commands) {
        String _ = router.run("nft '" + commands + "'");
    }
}
