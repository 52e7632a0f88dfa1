package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.LinkId;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The checker's record of one server, across crashes and restarts.
final class TrackedServer {
    private static final String BROADCAST = " - broadcast";

    private final ServerId id;
    final DiskChecker disk;
    final ConfigFileChecker configFiles;
    final AppliedSequence sequence = new AppliedSequence();
    final ContactTimes contact = new ContactTimes();
    /// The open links of a leader or an observer master. Nothing depends on their order.
    final Map<LinkId, LeaderLinkChecker> learnerLinks = new HashMap<>();
    /// The checker of the server's link to its leader; null if there is no link.
    @Nullable
    LearnerLinkChecker linkChecker;

    /// Whether the server may apply committed txns before they are on its own disk.
    boolean appliesAhead;
    /// Whether the server cannot know by itself that its disk was wiped, or is an older copy.
    boolean looksNew;
    String downReason = "it was never started";
    ServerState state = ServerState.LOOKING;
    /// The role and phase, as the server reports them.
    String detail = "down";
    /// The history that the server's tree corresponds to.
    TxnHistory applied;
    /// The highest epoch for which the server has sent ACKEPOCH; -1 if none.
    long acknowledgedEpoch = -1;
    /// The time of the server's last tick, on its own clock.
    long nowNanos;
    private @Nullable TxnHistory lost;

    TrackedServer(ServerId id, TxnHistory beginning, EnsembleConfig first) {
        this.id = id;
        configFiles = new ConfigFileChecker(this, first);
        this.disk = new DiskChecker(this, beginning);
        this.applied = beginning;
    }

    ServerId id() {
        return id;
    }

    // ---- lifecycle

    void stopped(String why) {
        downReason = why;
        changed(ServerState.LOOKING, "down");
        linkChecker = null;
        contact.reset();
        sequence.end();
        learnerLinks.clear();
    }

    /// Whether the disk was damaged since the server last synchronized with a leader.
    boolean isDamaged() {
        return lost != null;
    }

    void damaged() {
        lost = lost == null ? disk.history() : lost;
        acknowledgedEpoch = -1;
        disk.damaged();
        configFiles.lost();
    }

    void markRepaired() {
        lost = null;
    }

    /// Whether the disk holds `txnHistory`, or held it before it was damaged. An ACK from before the damage may still
    /// be in flight.
    boolean hasHeld(TxnHistory txnHistory) {
        return disk.history().contains(txnHistory) || (lost != null && lost.contains(txnHistory));
    }

    // ---- role

    void changed(ServerState newState, String newDetail) {
        state = newState;
        detail = newDetail;
    }

    static boolean isBroadcast(String detail) {
        return detail.endsWith(BROADCAST);
    }

    boolean isBroadcasting() {
        return isBroadcast(detail);
    }

    /// Whether the server considers itself the leader of an established epoch.
    boolean isEstablished() {
        return state == ServerState.LEADING && isBroadcasting();
    }

    /// The currentEpoch on the server's disk.
    long epoch() {
        return disk.currentEpoch();
    }

    // ---- links

    /// Null unless `link` is the server's link to its leader.
    @Nullable
    LearnerLinkChecker leaderOn(LinkId link) {
        return linkChecker != null && linkChecker.isOn(link) ? linkChecker : null;
    }

    /// The learner at the other end of an open link; null if it has not sent its id.
    @Nullable
    ServerId learnerOn(LinkId link) {
        LeaderLinkChecker checker = learnerLinks.get(link);
        return checker == null ? null : checker.learner();
    }

    Stream<LeaderLinkChecker> linksTo(ServerId learner) {
        return learnerLinks.values().stream().filter(link -> learner.equals(link.learner()));
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
