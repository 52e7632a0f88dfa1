package io.quorate.replica.state;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/// Tells two histories apart by the time at which their first leaders were elected. A majority that has lost its data
/// begins a second history if it reaches no survivor in time. Epochs and zxids then repeat, so they cannot show it.
final class Lineage {
    /// An older second history may be intended, and has writes of its own. It goes on.
    private static final long MAX_AGE_TO_YIELD_MILLIS = TimeUnit.MINUTES.toMillis(10);

    private final ServerId self;
    private final History history;
    private final Members members;
    private final ReplicaClock clock;
    private final Outbox outbox;

    private record LeaderBirth(long millis, Vote vote) {}

    /// The births that members have reported as leaders.
    private final Map<ServerId, LeaderBirth> leaderBirths = new TreeMap<>();

    private boolean isLeading;
    private long warnedOfBirth;

    Lineage(ServerId self, History history, Members members, ReplicaClock clock, Outbox outbox) {
        this.self = self;
        this.history = history;
        this.members = members;
        this.clock = clock;
        this.outbox = outbox;
    }

    /// A first leader may fail before a quorum follows it, and the next one has another birth. So a birth is final
    /// only with a txn.
    private boolean hasTxns() {
        return history.lastLogged().isAfter(Zxid.ZERO);
    }

    boolean showsBirth() {
        return isLeading || hasTxns();
    }

    void setLeading(boolean leading) {
        isLeading = leading;
        if (leading && history.currentEpoch() == 0 && !hasTxns()) {
            members.setBirthMillis(clock.wallMillis());
        }
    }

    /// This server is about to take a leader's history.
    void onAdmitted(boolean isRejoining) {
        if (isRejoining || !hasTxns()) {
            members.setBirthMillis(0);
        }
    }

    void onNotification(ServerId member, ElectionNotification notification) {
        if (notification.state() == ServerState.LEADING && notification.report().birthMillis() != 0) {
            leaderBirths.put(member, new LeaderBirth(notification.report().birthMillis(), notification.vote()));
        } else {
            leaderBirths.remove(member);
        }
    }

    /// This server has the history of `leader`. A report from before both the first txn and this epoch may be of an
    /// attempt that has failed.
    void adoptBirthOf(ServerId leader) {
        LeaderBirth birth = leaderBirths.get(leader);
        if (birth != null
                && (birth.vote().zxid().isAfter(Zxid.ZERO) || birth.vote().peerEpoch() == history.currentEpoch())) {
            members.setBirthMillis(birth.millis());
        }
    }

    /// Whether this server's history was begun by mistake a moment ago, as the sender is a survivor of the true one.
    boolean mustYieldTo(ElectionNotification notification) {
        return differsFrom(notification.report())
                && notification.state() == ServerState.LOOKING
                && notification.report().birthMillis() < members.birthMillis()
                && history.currentEpoch() > 0
                && !isFailedFirstLeader(notification.report())
                && clock.wallMillis() - members.birthMillis() < MAX_AGE_TO_YIELD_MILLIS;
    }

    /// Such a server has an epoch and a birth, but has never been part of a quorum. If the next leader's clock is
    /// behind, the ensemble's history looks older than that birth.
    private boolean isFailedFirstLeader(PeerReport theirs) {
        return !hasTxns() && !members.isFormer(self) && !theirs.formerMembers().contains(self);
    }

    /// Whether the sender has another history, so that an election with it would overwrite one of the two.
    boolean isForeign(ServerId from, PeerReport report) {
        boolean foreign = hasTxns() && differsFrom(report);
        if (foreign && warnedOfBirth != report.birthMillis()) {
            warnedOfBirth = report.birthMillis();
            outbox.warn(
                    ("Server %s has another history: it began %d minutes ago, this server's %d. Neither follows the other."
                                    + " Move version-2 aside on the servers whose data you do not need, or run `quorate recover` on one whose data you need")
                            .formatted(from, minutesSince(report.birthMillis()), minutesSince(members.birthMillis())));
        }
        return foreign;
    }

    private long minutesSince(long wallMillis) {
        return TimeUnit.MILLISECONDS.toMinutes(clock.wallMillis() - wallMillis);
    }

    /// A recovery decides between two histories.
    private boolean differsFrom(PeerReport report) {
        return members.recoveredEpoch() == 0
                && members.birthMillis() != 0
                && report.birthMillis() != 0
                && report.birthMillis() != members.birthMillis();
    }
}
