package io.quorate.replica;

import java.util.concurrent.TimeUnit;

/// How a server gets its clients through a change of leader.
///
/// @param maxHoldMillis the longest time for which a server without a leader keeps its client connections; 0 closes
/// them immediately, as ZooKeeper does
/// @param leaderTimeoutMillis the shortest silence after which a leader is replaced; with 0, only `syncLimit` applies
public record FailoverSettings(int maxHoldMillis, int leaderTimeoutMillis) {
    /// With the `syncLimit` of the sample configuration.
    public static final FailoverSettings DEFAULT = new FailoverSettings(10_000, 0);

    /// With the timeout that suits a local network. The heartbeats keep its pace if there is no timeout.
    public static final FailoverSettings EARLY_ELECTIONS = new FailoverSettings(DEFAULT.maxHoldMillis, 800);

    /// ZooKeeper's behavior.
    public static final FailoverSettings OFF = new FailoverSettings(0, 0);

    private static final int HEARTBEATS_PER_TIMEOUT = 4;

    public boolean holdsClients() {
        return maxHoldMillis > 0;
    }

    /// Whether a silent leader is replaced before `syncLimit`.
    public boolean detectsSilence() {
        return leaderTimeoutMillis > 0;
    }

    /// False if a change of leader is to be as in ZooKeeper.
    public boolean isOn() {
        return holdsClients() || detectsSilence();
    }

    /// The time after which a peer or a disk counts as late; 0 unless {@link #isOn}.
    public long leaderTimeoutNanos() {
        boolean isImplied = holdsClients() && !detectsSilence();
        return TimeUnit.MILLISECONDS.toNanos(isImplied ? EARLY_ELECTIONS.leaderTimeoutMillis : leaderTimeoutMillis);
    }

    /// The interval of the leader's pings, and of the checks for silence; 0 unless {@link #isOn}.
    public long heartbeatNanos() {
        return leaderTimeoutNanos() / HEARTBEATS_PER_TIMEOUT;
    }

    /// How long the successor of a leader and its followers wait for each other before they start an election.
    public long handOverNanos() {
        return 2 * Math.max(leaderTimeoutNanos(), EARLY_ELECTIONS.leaderTimeoutNanos());
    }
}
