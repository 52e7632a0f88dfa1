package io.quorate.replica.liveness;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.FailoverSettings;
import io.quorate.replica.Settings;
import io.quorate.replica.history.History;
import io.quorate.replica.step.Outbox;
import io.quorate.replica.step.ReplicaClock;
import io.quorate.zab.timer.Timeout;
import io.quorate.zab.timer.Timer;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// How long this server waits for a leader or a quorum: `leaderTimeoutMillis`, or twice the longest delay that it must
/// expect. That is a delay which it has seen lately, or the time that a change of leader would take.
///
/// It outlasts roles, so the same mistake does not end one epoch after the other.
public final class LeaderTimeout {
    static final int MARGIN = 2;

    /// Measured with flushes of 100 ms: nine until the new leader serves, and the rest until the old one has rejoined.
    private static final int FLUSHES_PER_CHANGE = 24;

    /// An idle session of 30 s can be held for 10 s. A disturbance of 5 s and TCP's back-off leave about this much.
    private static final long SLOW_CHANGE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private static final long ESTIMATE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /// A pause that has ended an epoch, and the duration of a change of leader, count half after this time.
    private static final long HALF_LIFE_NANOS = TimeUnit.MINUTES.toNanos(10);

    /// A process that has just started is slow, and so may be the others.
    private static final int DOUBLINGS_AT_START = 2;

    private final Supplier<Settings> settings;
    private final History history;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final DiskWatchdog disk;
    private final LongSteps longSteps;

    /// The silence that has ended the last epoch here: since when, and of which leader, if not of a quorum.
    private long silentSinceNanos = Long.MIN_VALUE;

    private @Nullable ServerId silentLeader;
    private boolean isStillSilent;

    private final RecentDelay pauses = new RecentDelay(HALF_LIFE_NANOS);
    private final RecentDelay changes = new RecentDelay(HALF_LIFE_NANOS);
    private final RecentDelay gaps = new RecentDelay(Silence.HALF_LIFE_NANOS);
    private boolean isPatient;
    private Set<ServerId> atRisk = Set.of();
    private boolean wasUnreached;
    private boolean rejoinsSlowly;
    private long estimatedAtNanos = Long.MIN_VALUE;

    /// When this server last had an established leader, and in which epoch.
    private long establishedAtNanos = Long.MIN_VALUE;

    private long establishedEpoch;

    /// When the last election ended.
    private long electedAtNanos;

    private int doublings = DOUBLINGS_AT_START;
    private final Timer attempt = new Timer(Timeout.EPOCH_ATTEMPT);

    private SessionScan sessions = new SessionScan(Long.MAX_VALUE, 0);
    private long scannedAtNanos = Long.MIN_VALUE;

    public LeaderTimeout(
            Supplier<Settings> settings, History history, DiskWatchdog disk, ReplicaClock clock, Outbox outbox) {
        this.outbox = outbox;
        this.disk = disk;
        this.settings = settings;
        this.history = history;
        this.clock = clock;
        longSteps = new LongSteps(history, clock);
    }

    // ---- in an established epoch

    /// Call after each step.
    public void onEstablished() {
        establishedAtNanos = clock.nowNanos();
        establishedEpoch = history.currentEpoch();
        if (estimatedAtNanos <= clock.nowNanos() - ESTIMATE_INTERVAL_NANOS) {
            estimatedAtNanos = clock.nowNanos();
            estimateRejoin();
        }
    }

    public LongSteps longSteps() {
        return longSteps;
    }

    long configuredNanos() {
        return settings.get().failover().leaderTimeoutNanos();
    }

    /// A peer was slow, but has answered in the end. The next leader may be as slow.
    void onGap(long gapNanos) {
        // A longer gap is a pause of that one peer.
        gaps.add(Math.min(gapNanos, configuredNanos()), clock.nowNanos());
    }

    /// @param gapNanos the longest recent gap between two packets of the peer
    long grownNanos(long gapNanos) {
        // Each batch of events asks again while a peer is silent. A scan this recent was made during the silence.
        if (scannedAtNanos <= clock.nowNanos() - configuredNanos() / 2) {
            scannedAtNanos = clock.nowNanos();
            sessions = SessionScan.of(history.tree());
        }
        long silenceNanos = Math.max(gapNanos, pauses.nanosAt(clock.nowNanos()));
        return Math.max(Math.min(MARGIN * silenceNanos, maxNanos()), MARGIN * costNanos());
    }

    /// How long clients would wait for a new leader. A long step comes on top of the usual delays.
    private long costNanos() {
        return isPatient
                ? syncLimitNanos()
                : Math.max(changeNanos(), configuredNanos() / MARGIN) + longSteps.maxNanos(sessions);
    }

    private long changeNanos() {
        return Math.max(changes.nanosAt(clock.nowNanos()), FLUSHES_PER_CHANGE * disk.usualFlushNanos());
    }

    /// The other servers do not see this server's disk, so they are told to wait.
    private void estimateRejoin() {
        // The lower bound keeps a disk near the limit from changing the answer each time.
        boolean isSlow = Math.max(changeNanos(), disk.waitedNanos())
                > (rejoinsSlowly ? SLOW_CHANGE_NANOS / 2 : SLOW_CHANGE_NANOS);
        if (isSlow != rejoinsSlowly) {
            rejoinsSlowly = isSlow;
            outbox.emit(new Effect.RejoinEstimated(isSlow));
        }
    }

    public void onPatienceChanged(Event.PatienceChanged patience) {
        isPatient = patience.isNeeded();
        atRisk = patience.atRisk();
    }

    /// The members that could not connect to a new leader.
    public Set<ServerId> atRisk() {
        return atRisk;
    }

    /// How far silences may raise the timeout. Sessions are not confirmed during a silence, so an election is better
    /// than a wait that their clients would not survive.
    private long maxNanos() {
        return Math.max(2 * configuredNanos(), sessions.minTimeoutNanos() / 5 * 2);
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
            if (!hasRestarted && followsShortSilence()) {
                pauses.add(clock.nowNanos() - silentSinceNanos, clock.nowNanos());
            }
        }
    }

    /// Whether an epoch has ended by a silence for which ZooKeeper would still wait.
    public boolean followsShortSilence() {
        return untilSyncLimitNanos() > 0;
    }

    /// For how much longer ZooKeeper would wait for the end of the last silence.
    public long untilSyncLimitNanos() {
        return Math.max(silentSinceNanos + syncLimitNanos(), clock.nowNanos()) - clock.nowNanos();
    }

    private long syncLimitNanos() {
        return clock.ticksNanos(settings.get().syncLimitTicks());
    }

    // ---- before an epoch is established

    /// An election has ended. Returns how long the winner and its electors wait for each other, which doubles each time
    /// that it has not sufficed; `Long.MAX_VALUE` if only `initLimit` applies.
    public long startAttempt() {
        FailoverSettings failover = settings.get().failover();
        if (attempt.isDue(clock.nowNanos())) {
            doublings++;
        }
        electedAtNanos = clock.nowNanos();
        // A connection and its first packet are two round trips.
        long expectedNanos = Math.max(changeNanos(), 2 * gaps.nanosAt(clock.nowNanos()));
        long nanos = Math.max(failover.handOverNanos() << doublings, MARGIN * expectedNanos);
        boolean applies = failover.detectsSilence()
                && nanos < clock.ticksNanos(settings.get().initLimitTicks());
        long patienceNanos = applies ? nanos : Timer.NEVER;
        attempt.start(clock.nowNanos(), patienceNanos);
        return patienceNanos;
    }

    /// This server has won an election, and no follower has connected.
    public void onUnreached() {
        wasUnreached = true;
    }

    /// Whether that has happened since this server was last synchronized.
    public boolean wasUnreached() {
        return wasUnreached;
    }

    public void onSynchronized() {
        wasUnreached = false;
        // A start, a rejoin and a return after a long absence say nothing about the next change.
        if (establishedAtNanos > clock.nowNanos() - syncLimitNanos() && history.currentEpoch() > establishedEpoch) {
            changes.add(clock.nowNanos() - Math.max(electedAtNanos, establishedAtNanos), clock.nowNanos());
        }
        doublings = 0;
        attempt.stop();
    }
}
