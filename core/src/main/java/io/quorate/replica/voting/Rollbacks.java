package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage.AckEpoch;
import io.quorate.replica.Effect;
import io.quorate.replica.Settings;
import io.quorate.replica.history.History;
import io.quorate.replica.step.Outbox;
import io.quorate.replica.step.ReplicaClock;
import io.quorate.zab.election.Election;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Keeps the committed txns that an unnoticed rollback of other servers has removed from the ensemble's history.
/// See `docs/decisions/healing.md`.
public final class Rollbacks {
    private final Marks marks;
    private final History history;
    private final Election election;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final MarkAnnouncer announcer;
    private final boolean heals;
    private final boolean isEnabled;
    private boolean hasRefusedTruncation;
    private boolean isCommittedMissing;

    Rollbacks(
            Settings settings,
            Marks marks,
            History history,
            Election election,
            ReplicaClock clock,
            Outbox outbox,
            MarkAnnouncer announcer) {
        this.marks = marks;
        this.history = history;
        this.election = election;
        this.clock = clock;
        this.outbox = outbox;
        this.announcer = announcer;
        heals = settings.guards().healsFromPeers();
        isEnabled = heals && !settings.standalone();
    }

    boolean isEnabled() {
        return isEnabled;
    }

    void onJoining() {
        if (isEnabled) {
            marks.onJoining(clock.wallMillis());
        }
    }

    void onSynchronized() {
        ServerId leader = election.leader();
        hasRefusedTruncation = false;
        if (heals && leader != null) {
            marks.onSynchronized(leader, clock.wallMillis());
            if (!isEnabled) {
                outbox.emit(new Effect.Progressed(marks.toSaveAsStandalone()));
            }
        }
    }

    /// The ACKEPOCH of a learner that has diverged, or whose leader lacks committed txns; otherwise null. It asks for a
    /// snapshot, which replaces the files without changing them: each leader answers the start of a later epoch
    /// with one. Unlike an empty ACKEPOCH, it counts for the leader's quorum.
    public @Nullable AckEpoch snapshotRequest(OptionalLong currentEpoch, boolean hasDiverged) {
        isCommittedMissing = leaderLacksCommitted();
        return isCommittedMissing || hasDiverged
                ? new AckEpoch(
                        Zxid.startOf(history.acceptedEpoch() + 1),
                        currentEpoch.isPresent() ? OptionalLong.of(0) : currentEpoch)
                : null;
    }

    private boolean leaderLacksCommitted() {
        ServerId leader = election.leader();
        return isEnabled && (hasRefusedTruncation || (leader != null && marks.isCommittedMissingOn(leader)));
    }

    /// Whether a truncation after `end` would delete committed txns. If so, the learner must reconnect.
    public boolean refusesTruncation(Zxid end) {
        boolean refuses = lacksCommitted(end);
        hasRefusedTruncation |= refuses;
        return refuses;
    }

    /// Within an epoch, a follower may have applied a txn before its leader.
    private boolean lacksCommitted(Zxid leadersEnd) {
        Zxid committed = marks.committed();
        return isEnabled && committed.isAfter(leadersEnd) && committed.epoch() < history.acceptedEpoch();
    }

    /// Keeps the files that `snapshot` replaces, if they have committed txns that the leader lacks.
    void keepIfLost(Zxid snapshot) {
        Zxid committed = marks.committed();
        boolean isDamaged = snapshot.equals(Zxid.UNKNOWN);
        boolean isLost = committed.isAfter(Zxid.ZERO)
                && (isDamaged ? leaderLacksCommitted() : isCommittedMissing || lacksCommitted(snapshot));
        if (isLost) {
            outbox.emit(new Effect.KeepLostWrites(committed, snapshot));
        }
        if (isLost || isDamaged) {
            marks.forgetOwnHistory();
            hasRefusedTruncation = false;
            announcer.requestSave();
        }
    }
}
