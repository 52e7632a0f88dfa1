package io.quorate.replica.state;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.FailoverSettings;
import io.quorate.replica.Settings;
import io.quorate.zab.timer.Timeout;
import io.quorate.zab.timer.Timer;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// How long this server waits for a leader or a quorum. The times start at `leaderTimeoutMillis`, and grow when they
/// have proved too short. They outlast roles, so the same mistake does not end one epoch after the other.
public final class LeaderTimeout {
    /// A pause that has ended an epoch counts half after this time.
    private static final long HALF_LIFE_NANOS = TimeUnit.MINUTES.toNanos(10);

    /// A process that has just started is slow, and so may be the others.
    private static final int DOUBLINGS_AT_START = 2;

    private final Supplier<Settings> settings;
    private final History history;
    private final ReplicaClock clock;
    private final LongSteps longSteps;

    /// The silence that has ended the last epoch here: since when, and of which leader, if not of a quorum.
    private long silentSinceNanos = Long.MIN_VALUE;

    private @Nullable ServerId silentLeader;
    private boolean isStillSilent;

    private long pauseNanos;
    private long pauseAtNanos;

    private int doublings = DOUBLINGS_AT_START;
    private final Timer attempt = new Timer(Timeout.EPOCH_ATTEMPT);

    private @Nullable Object scannedSessions;
    private long minSessionTimeoutNanos;

    public LeaderTimeout(Supplier<Settings> settings, History history, ReplicaClock clock) {
        this.settings = settings;
        this.history = history;
        this.clock = clock;
        longSteps = new LongSteps(history, clock);
    }

    // ---- in an established epoch

    public LongSteps longSteps() {
        return longSteps;
    }

    long configuredNanos() {
        return settings.get().failover().leaderTimeoutNanos();
    }

    /// The timeout that covers a recent pause which has ended an epoch.
    long afterPauseNanos() {
        return 3 * (pauseNanos >> Math.min(Long.SIZE - 1, (clock.nowNanos() - pauseAtNanos) / HALF_LIFE_NANOS)) / 2;
    }

    /// How far a timeout may grow. Sessions are not confirmed during a silence, so an election is better than a wait
    /// that their clients would not survive.
    @SuppressWarnings("ReferenceEquality") // immutable, and replaced when it changes
    long maxNanos() {
        var sessions = history.tree().sessions();
        if (sessions != scannedSessions) {
            scannedSessions = sessions;
            minSessionTimeoutNanos = Long.MAX_VALUE;
            sessions.forEach(session -> minSessionTimeoutNanos =
                    Math.min(minSessionTimeoutNanos, TimeUnit.MILLISECONDS.toNanos(session.getValue())));
        }
        return Math.max(2 * configuredNanos(), minSessionTimeoutNanos / 5 * 2);
    }

    /// This server leaves its role, as it has received nothing since `sinceNanos`.
    ///
    /// @param leader null if this server is the leader
    public void onSilence(@Nullable ServerId leader, long sinceNanos) {
        if (sinceNanos <= clock.nowNanos() - 2 * settings.get().failover().heartbeatNanos()) {
            silentSinceNanos = sinceNanos;
            silentLeader = leader;
            isStillSilent = true;
        }
    }

    /// A notification has arrived. If it ends the silence, that was a pause, unless the sender has restarted.
    public void onNotification(ServerId from, ElectionNotification notification) {
        if (isStillSilent && (silentLeader == null || silentLeader.equals(from))) {
            isStillSilent = false;
            boolean hasRestarted = notification.state() == ServerState.LOOKING
                    && notification.vote().round() == 1;
            if (!hasRestarted
                    && followsShortSilence()
                    && 3 * (clock.nowNanos() - silentSinceNanos) / 2 > afterPauseNanos()) {
                pauseNanos = clock.nowNanos() - silentSinceNanos;
                pauseAtNanos = clock.nowNanos();
            }
        }
    }

    /// Whether an epoch has ended by a silence for which ZooKeeper would still wait.
    public boolean followsShortSilence() {
        return silentSinceNanos
                > clock.nowNanos() - clock.ticksNanos(settings.get().syncLimitTicks());
    }

    // ---- before an epoch is established

    /// An election has ended. Returns how long the winner and its electors wait for each other, which doubles each time
    /// that it has not sufficed; `Long.MAX_VALUE` if only `initLimit` applies.
    public long startAttempt() {
        FailoverSettings failover = settings.get().failover();
        if (attempt.isDue(clock.nowNanos())) {
            doublings++;
        }
        long nanos = failover.handOverNanos() << doublings;
        boolean applies = failover.detectsSilence()
                && nanos < clock.ticksNanos(settings.get().initLimitTicks());
        long patienceNanos = applies ? nanos : Timer.NEVER;
        attempt.start(clock.nowNanos(), patienceNanos);
        return patienceNanos;
    }

    public void onSynchronized() {
        doublings = 0;
        attempt.stop();
    }
}
