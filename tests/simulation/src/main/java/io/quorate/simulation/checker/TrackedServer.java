package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.zab.quorum.EnsembleConfig;
import org.jspecify.annotations.Nullable;

/// The checker's record of one server, across crashes and restarts.
final class TrackedServer {
    private static final String BROADCAST = " - broadcast";

    private final ServerId id;
    private final DiskChecker disk;
    private final AppliedSequence sequence = new AppliedSequence();
    private final ContactTimes contact = new ContactTimes();
    private final ConfigFileChecker configFiles;

    private boolean appliesAhead;
    private boolean looksNew;
    private String downReason = "it was never started";
    private @Nullable TxnHistory lost;

    private ServerState state = ServerState.LOOKING;
    private String detail = "down";
    private TxnHistory applied;
    private long acknowledgedEpoch = -1;
    private long nowNanos;
    private @Nullable LearnerLinkChecker linkChecker;

    TrackedServer(ServerId id, TxnHistory beginning, EnsembleConfig first) {
        this.id = id;
        configFiles = new ConfigFileChecker(this, first);
        this.disk = new DiskChecker(this, beginning);
        this.applied = beginning;
    }

    ServerId id() {
        return id;
    }

    DiskChecker disk() {
        return disk;
    }

    /// The txns that the server has applied since it began to serve.
    AppliedSequence sequence() {
        return sequence;
    }

    ContactTimes contact() {
        return contact;
    }

    ConfigFileChecker configFiles() {
        return configFiles;
    }

    // ---- lifecycle

    /// Sets whether the server may apply committed txns before they are on its own disk.
    void appliesAhead(boolean does) {
        appliesAhead = does;
    }

    boolean appliesAhead() {
        return appliesAhead;
    }

    void setLooksNew(boolean does) {
        looksNew = does;
    }

    /// Whether the server cannot know by itself that its disk was wiped, or is an older copy.
    boolean looksNew() {
        return looksNew;
    }

    String downReason() {
        return downReason;
    }

    void stopped(String why) {
        downReason = why;
        changed(ServerState.LOOKING, "down");
        linkChecker = null;
        contact.reset();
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

    ServerState state() {
        return state;
    }

    /// The role and phase, as the server reports them.
    String detail() {
        return detail;
    }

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

    /// The highest epoch for which the server has sent ACKEPOCH; -1 if none.
    long acknowledgedEpoch() {
        return acknowledgedEpoch;
    }

    void acknowledgedEpoch(long epoch) {
        acknowledgedEpoch = epoch;
    }

    /// The checker of the server's link to its leader; null if there is no link.
    @Nullable
    LearnerLinkChecker linkChecker() {
        return linkChecker;
    }

    void linkChecker(@Nullable LearnerLinkChecker begun) {
        linkChecker = begun;
    }

    // ---- state

    /// The history that the server's tree corresponds to.
    TxnHistory applied() {
        return applied;
    }

    void applied(TxnHistory txnHistory) {
        applied = txnHistory;
    }

    /// The time of the server's last tick, on its own clock.
    long nowNanos() {
        return nowNanos;
    }

    void setNow(long nanos) {
        nowNanos = nanos;
    }

    @Override
    public String toString() {
        return id.toString();
    }
}
