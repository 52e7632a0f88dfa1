package io.quorate.simulation.world;

import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import java.util.List;

/// A point at which a server can be crashed: when it emits an effect, handles an event, or sends or receives a
/// message of a given type. The points cover the steps of discovery, synchronization and broadcast.
public enum CrashPoint {
    LEARNER_INFO(PeerMessage.LearnerInfo.class),
    LEADER_INFO(PeerMessage.LeaderInfo.class),
    EPOCHS_REQUESTED(Effect.SaveEpochs.class),
    EPOCHS_SAVED(Event.EpochsSaved.class),
    ACK_EPOCH(PeerMessage.AckEpoch.class),
    DIFF(PeerMessage.Diff.class),
    TRUNC(PeerMessage.Trunc.class),
    TRUNCATION_REQUESTED(Effect.TruncateLog.class),
    LOG_TRUNCATED(Event.LogTruncated.class),
    SNAP(PeerMessage.Snap.class),
    SNAPSHOT_RECEIVED(Event.SnapshotReceived.class),
    INSTALLATION_REQUESTED(Effect.InstallSnapshot.class),
    SNAPSHOT_INSTALLED(Event.SnapshotInstalled.class),
    NEW_LEADER(PeerMessage.NewLeader.class),
    UP_TO_DATE(PeerMessage.UpToDate.class),
    APPEND_REQUESTED(Effect.Append.class),
    LOG_FLUSHED(Event.LogFlushed.class),
    PROPOSAL(PeerMessage.Proposal.class),
    ACK(PeerMessage.Ack.class),
    COMMIT(PeerMessage.Commit.class),
    SNAPSHOT_REQUESTED(Effect.TakeSnapshot.class),
    SNAPSHOT_TAKEN(Event.SnapshotTaken.class),

    // Reached only during a reconfiguration.
    COMMIT_AND_ACTIVATE(PeerMessage.CommitAndActivate.class),
    CONFIGURATIONS_REQUESTED(Effect.SaveConfigurations.class),

    // Reached only between Quorate's servers, and mostly on request.
    HAND_OVER(PeerMessage.HandOver.class),
    HAND_OVER_REQUEST(PeerMessage.HandOverRequest.class),
    HAND_OVER_REFUSED(PeerMessage.HandOverRefused.class),
    IN_SYNC(PeerMessage.InSync.class),
    // Reached mostly after a loss of data.
    REJOIN_REQUESTED(Effect.SaveRejoin.class),
    ROSTER_REQUESTED(Effect.SaveRoster.class),
    // Used only to cut off an elector.
    LEADER_DIALED(Effect.ConnectToLeader.class);

    private static final CrashPoint[] BY_NUMBER = values();

    /// The number of points that every ensemble reaches. They come first.
    public static final int COUNT = List.of(BY_NUMBER).indexOf(COMMIT_AND_ACTIVATE);

    private final Class<?> kind;

    CrashPoint(Class<?> kind) {
        this.kind = kind;
    }

    /// The point with the given number, starting at 0.
    public static CrashPoint of(int number) {
        return BY_NUMBER[number];
    }

    /// The inverse of {@link #of}.
    public int number() {
        return List.of(BY_NUMBER).indexOf(this);
    }

    boolean isReachedBy(Effect effect) {
        return kind.isInstance(effect instanceof Effect.SendToPeer(var _, var message) ? message : effect);
    }

    boolean isReachedBy(Event event) {
        if (event instanceof Event.FromLeader(var _, var message)) {
            return kind.isInstance(message);
        }
        return kind.isInstance(event instanceof Event.FromLearner(var _, var message) ? message : event);
    }
}
