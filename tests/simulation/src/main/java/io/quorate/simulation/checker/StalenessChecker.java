package io.quorate.simulation.checker;

import io.quorate.protocol.peer.ServerState;
import io.quorate.simulation.report.Guarantee;
import java.util.Collection;
import java.util.concurrent.TimeUnit;

/// I-STALE-BOUND: a server that has lost its quorum must stop serving.
final class StalenessChecker {
    /// A leader checks its quorum once per tick, and drops a silent learner half a tick after its timeout.
    private static final int LEADERS_SLACK_TICKS = 2;

    private final Collection<TrackedServer> servers;
    private final long tickNanos;
    private final int syncLimitTicks;

    StalenessChecker(Collection<TrackedServer> servers, int tickMillis, int syncLimitTicks) {
        this.servers = servers;
        this.tickNanos = TimeUnit.MILLISECONDS.toNanos(tickMillis);
        this.syncLimitTicks = syncLimitTicks;
    }

    void ticked(TrackedServer server, long nowNanos) {
        server.nowNanos = nowNanos;
        server.contact.ticked(nowNanos, tickNanos);
    }

    /// Called when a server sends a message to a client.
    void onReply(TrackedServer server) {
        if (server.state == ServerState.LEADING) {
            onLeaderReply(server);
        } else if (server.state == ServerState.FOLLOWING || server.state == ServerState.OBSERVING) {
            long silence = server.nowNanos - server.contact.leaderContactNanos();
            if (silence > syncLimitTicks * tickNanos) {
                throw Guarantee.I_STALE_BOUND.violation(
                        "server %s replies to a client, but has received nothing from its leader for %s ms",
                        server, TimeUnit.NANOSECONDS.toMillis(silence));
            }
        }
    }

    private void onLeaderReply(TrackedServer leader) {
        long limit = (syncLimitTicks + LEADERS_SLACK_TICKS) * tickNanos;
        QuorumRule voters = new QuorumRule(leader.configFiles.current().current());
        boolean heard =
                voters.isQuorum(servers, other -> other == leader || leader.contact.silenceNanos(other.id()) <= limit);
        if (!heard) {
            throw Guarantee.I_STALE_BOUND.violation(
                    "leader %s replies to a client, but has lost contact with its quorum", leader);
        }
    }
}
