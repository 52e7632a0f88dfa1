package io.quorate.simulation.ghost;

import io.quorate.protocol.peer.ServerState;
import io.quorate.simulation.report.Violation;
import java.util.Collection;
import java.util.concurrent.TimeUnit;

/// I-STALE-BOUND: a server that has lost its quorum, or whose disk has stalled, must stop serving.
final class Staleness {
    /// A leader checks its quorum once per tick, and drops a silent learner half a tick after its timeout.
    private static final int LEADERS_SLACK_TICKS = 2;

    private final Collection<Subject> servers;
    private final long tickNanos;
    private final int syncLimitTicks;

    Staleness(Collection<Subject> servers, int tickMillis, int syncLimitTicks) {
        this.servers = servers;
        this.tickNanos = TimeUnit.MILLISECONDS.toNanos(tickMillis);
        this.syncLimitTicks = syncLimitTicks;
    }

    void ticked(Subject server, long nowNanos) {
        server.nowIs(nowNanos);
        server.contact().ticked(nowNanos, tickNanos);
    }

    /// Called when a server sends a message to a client.
    void answered(Subject server) {
        long diskSilence = server.contact().diskSilenceNanos();
        if (!server.appliesAhead() && diskSilence > syncLimitTicks * tickNanos) {
            throw new Violation(
                    "I-STALE-BOUND",
                    "server %s replies to a client, but its disk has flushed nothing for %s ms",
                    server,
                    TimeUnit.NANOSECONDS.toMillis(diskSilence));
        }
        if (server.state() == ServerState.LEADING) {
            leaderAnswered(server);
        } else if (server.state() == ServerState.FOLLOWING || server.state() == ServerState.OBSERVING) {
            long silence = server.nowNanos() - server.contact().leaderHeardAtNanos();
            if (silence > syncLimitTicks * tickNanos) {
                throw new Violation(
                        "I-STALE-BOUND",
                        "server %s replies to a client, but has received nothing from its leader for %s ms",
                        server,
                        TimeUnit.NANOSECONDS.toMillis(silence));
            }
        }
    }

    private void leaderAnswered(Subject leader) {
        long limit = (syncLimitTicks + LEADERS_SLACK_TICKS) * tickNanos;
        Voters voters = new Voters(leader.papers().now().current());
        boolean heard = voters.isQuorum(
                servers, other -> other == leader || leader.contact().silenceNanos(other.id()) <= limit);
        if (!heard) {
            throw new Violation(
                    "I-STALE-BOUND", "leader %s replies to a client, but has lost contact with its quorum", leader);
        }
    }
}
