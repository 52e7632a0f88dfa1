package io.quorate.acceptance.baddays;

import io.quorate.acceptance.harness.HangingDisk;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.network.Network;
import io.quorate.acceptance.secure.QuorumKerberos;
import io.quorate.acceptance.secure.QuorumTls;
import java.io.IOException;
import java.time.Duration;

/// A lasting condition that a running ensemble tolerates, and that can make an election slow or impossible.
enum Weakness {
    /// Both name servers reply with an error.
    NO_DNS,
    /// The first of two name servers does not reply, so a lookup takes 5 s.
    SLOW_DNS,
    /// A firewall forgets idle connections, and then drops their packets.
    FIREWALL,
    PACKET_LOSS,
    SLOW_FLUSHES,
    /// Only the leader's flushes are slow, so the followers cannot see it at their own disks.
    SLOW_LEADER,
    LITTLE_CPU,
    TLS,
    /// The servers use Kerberos, and the KDC does not reply.
    NO_KDC,
    /// The host of one of five voters does not reply.
    VOTER_DOWN,
    LARGE_TREE;

    private static final Duration JVM_NAME_CACHE = Duration.ofSeconds(30);

    /// Real firewalls take minutes. This is still longer than the time between the pings of a client.
    private static final Duration FIREWALL_TIMEOUT = Duration.ofSeconds(15);

    private static final int LOSS_PERCENT = 5;
    private static final int FLUSH_MILLIS = 100;

    int servers() {
        return this == VOTER_DOWN ? 5 : 3;
    }

    /// How many ordinary cells need as much of the machine as one with this weakness.
    int weight() {
        return this == LARGE_TREE || this == LITTLE_CPU || this == TLS ? 3 : 1;
    }

    /// The time from {@link #begin} until the weakness has its effect.
    Duration delay() {
        return switch (this) {
            case NO_DNS, SLOW_DNS -> JVM_NAME_CACHE;
            case FIREWALL -> FIREWALL_TIMEOUT;
            case PACKET_LOSS, SLOW_FLUSHES, SLOW_LEADER, LITTLE_CPU, TLS, NO_KDC, VOTER_DOWN, LARGE_TREE ->
                Duration.ZERO;
        };
    }

    /// Before the servers start.
    void prepare(Site site, LargeTree tree) throws Exception {
        switch (this) {
            case FIREWALL -> site.network.firewall().forgetConnectionsAfter(FIREWALL_TIMEOUT);
            case SLOW_FLUSHES, SLOW_LEADER -> site.ensemble.members().forEach(HangingDisk::new);
            case TLS -> {
                QuorumTls.configureWithHosts(site.ensemble, Network::address);
                for (Member member : site.ensemble.members()) {
                    member.configure("sslQuorum=true");
                }
            }
            case NO_KDC -> QuorumKerberos.configure(site.ensemble, site.startKdc());
            case LARGE_TREE -> {
                for (Member member : site.ensemble.members()) {
                    tree.copyTo(member);
                }
            }
            case NO_DNS, SLOW_DNS, PACKET_LOSS, LITTLE_CPU, VOTER_DOWN -> {}
        }
    }

    /// After the ensemble has formed.
    void begin(Site site) throws IOException {
        switch (this) {
            case NO_DNS -> site.network.failNameServers();
            case SLOW_DNS -> site.network.firewall().dropToService(Network.FIRST_NAME_SERVER);
            case PACKET_LOSS -> site.network.firewall().dropAtRandom(LOSS_PERCENT);
            case SLOW_FLUSHES -> {
                for (Member member : site.ensemble.members()) {
                    member.disk().slowDown(FLUSH_MILLIS);
                }
            }
            case SLOW_LEADER -> site.ensemble.leader().disk().slowDown(3 * FLUSH_MILLIS);
            case LITTLE_CPU -> site.ensemble.members().forEach(member -> site.pauses.throttle(member.process()));
            case NO_KDC -> site.network.firewall().dropToService(Network.KDC);
            case VOTER_DOWN -> {
                Member voter = site.ensemble.followers().getLast();
                voter.kill();
                site.network.firewall().dropTo(voter);
            }
            case FIREWALL, TLS, LARGE_TREE -> {}
        }
    }
}
