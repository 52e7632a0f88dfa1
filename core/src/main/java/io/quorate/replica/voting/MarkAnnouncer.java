package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.Progress;
import io.quorate.replica.Effect;
import io.quorate.replica.FailoverSettings;
import io.quorate.replica.Settings;
import io.quorate.replica.step.Outbox;
import io.quorate.replica.step.ReplicaClock;
import io.quorate.zab.election.Election;
import io.quorate.zab.timer.Timeout;
import io.quorate.zab.timer.Timer;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Decides when to save the {@link Marks}, and when to announce them. See `docs/decisions/healing.md`.
public final class MarkAnnouncer {
    /// After a kill, the txns since the last save count as uncommitted. The pause between saves grows from this to
    /// {@link #ANNOUNCE_NANOS} while writes go on, as a save costs about as much CPU time as a write.
    private static final long MIN_SAVE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /// Within these limits, the pause is a tenth of the time since the writes began.
    private static final int PARTS_OF_RUN = 10;

    /// A copy that lacks only the txns of this last span may go unnoticed.
    private static final long ANNOUNCE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /// Shared marks postpone an announcement for at most this long. A notification also has the summary of the history.
    private static final long MAX_POSTPONED_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Marks marks;
    private final Election election;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final Runnable updateReport;
    private final boolean isEnabled;
    private long announceNanos;

    /// The members that track progress. ZooKeeper would log each notification.
    private final Set<ServerId> listeners = new TreeSet<>();

    private boolean isBroadcasting;
    private boolean isUnsaved;
    private boolean isUnannounced;
    private long busySinceNanos;
    private Progress announced = Progress.NONE;
    private long announcedAtNanos;

    /// The leader's packet of this step, if it has a shared mark.
    private PeerMessage.@Nullable InSync shared;

    private final Timer savePause = new Timer(Timeout.MARKS_SAVE);
    private final Timer announcePause = new Timer(Timeout.MARKS_ANNOUNCE);

    /// The member whose last notification had a new mark, and has not been answered yet.
    private @Nullable ServerId unanswered;

    MarkAnnouncer(
            Settings settings,
            Marks marks,
            Election election,
            ReplicaClock clock,
            Outbox outbox,
            Runnable updateReport) {
        this.marks = marks;
        this.election = election;
        this.clock = clock;
        this.outbox = outbox;
        this.updateReport = updateReport;
        isEnabled = settings.guards().healsFromPeers() && !settings.standalone();
        setHeartbeat(settings.failover());
    }

    void requestSave() {
        isUnsaved = isEnabled;
    }

    void onReport(ServerId member, @Nullable Progress theirs) {
        if (theirs == null) {
            listeners.remove(member);
        } else {
            listeners.add(member);
        }
        if (marks.onReport(member, theirs == null ? Progress.NONE : theirs)) {
            // It may be the only proof of a rollback. Members send few marks, so each is saved at once.
            savePause.dueBy(clock.nowNanos());
            isUnsaved = true;
            isUnannounced = true;
            unanswered = member;
        }
        isUnsaved |= isBroadcasting && member.equals(election.leader()) && marks.adoptEpochsOf(member);
    }

    public void onInSync(PeerMessage.InSync packet) {
        shared = packet.sharedMark().equals(Zxid.UNKNOWN) ? null : packet;
    }

    /// Saves and announces the marks if that is due. This server also announces the marks that it has received: a
    /// server that reconnects is sent the last notification again, and must find its own latest mark there.
    ///
    /// @param announce sends this server's notification to a member
    public void afterStep(boolean broadcasts, Consumer<ServerId> announce) {
        isBroadcasting = broadcasts;
        if (!isEnabled) {
            return;
        }
        long now = clock.nowNanos();
        if (isBroadcasting && marks.advance()) {
            isUnsaved = true;
            isUnannounced = true;
        }
        if (shared != null && isBroadcasting) {
            adopt(shared, now, announce);
        }
        shared = null;
        if (isUnsaved && (!savePause.isRunning(now) || !isBroadcasting)) {
            save(now);
        }
        if (isBroadcasting && isUnannounced && !announcePause.isRunning(now)) {
            announce(now, announce);
        } else if (unanswered != null && election.isSearching()) {
            announce.accept(unanswered);
        }
        unanswered = null;
    }

    /// If the leader has told the others all that this server would, the timers wait for its next heartbeat.
    private void adopt(PeerMessage.InSync packet, long now, Consumer<ServerId> announce) {
        if (!marks.areCoveredBy(packet, announced)) {
            announcePause.dueBy(announcedAtNanos + announceNanos);
            return;
        }
        boolean isNew = marks.raiseOthersTo(packet.sharedMark());
        isUnannounced |= isNew;
        long lateNanos = announceNanos / 4;
        if (isNew || isUnsaved) {
            save(now);
            if (savePause.atNanos() - now >= announceNanos) {
                savePause.start(savePause.atNanos(), lateNanos);
            }
        }
        if (isUnannounced && now - announcedAtNanos >= MAX_POSTPONED_NANOS) {
            announce(now, announce);
        }
        announcePause.start(now, announceNanos + lateNanos);
    }

    private void announce(long now, Consumer<ServerId> announce) {
        isUnannounced = false;
        announced = marks.toReport();
        announcedAtNanos = now;
        announcePause.start(now, announceNanos);
        updateReport.run();
        listeners.forEach(announce);
    }

    private void save(long now) {
        if (!isBroadcasting || !savePause.isRunning(now - ANNOUNCE_NANOS)) {
            busySinceNanos = now;
        }
        isUnsaved = false;
        savePause.start(now, Math.clamp((now - busySinceNanos) / PARTS_OF_RUN, MIN_SAVE_NANOS, ANNOUNCE_NANOS));
        outbox.emit(new Effect.Progressed(marks.toSave()));
    }

    /// When {@link #afterStep} is due.
    public long wakeAtNanos() {
        return isBroadcasting
                ? Math.min(
                        isUnsaved ? savePause.atNanos() : Long.MAX_VALUE,
                        isUnannounced ? announcePause.atNanos() : Long.MAX_VALUE)
                : Long.MAX_VALUE;
    }

    /// An announcement after a longer silence would withdraw this server's suspicion of its leader.
    void setHeartbeat(FailoverSettings failover) {
        announceNanos = failover.isOn() ? Math.min(ANNOUNCE_NANOS, failover.heartbeatNanos()) : ANNOUNCE_NANOS;
    }
}
