package io.quorate.replica.leader;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerCodec;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.SnapshotPart;
import io.quorate.replica.LinkId;
import io.quorate.zab.quorum.Configurations;
import org.jspecify.annotations.Nullable;

/// The state that a leader or observer master keeps for one connected learner.
public final class Learner {
    /// The version of the quorum protocol since ZooKeeper 3.4.
    public static final int PROTOCOL_VERSION = 0x10000;

    /// `quorate backup` connects as an observer with at least this id, far above the ids of members.
    public static final long FIRST_BACKUP_ID = 1_000_000;

    /// The learner's progress through discovery and synchronization.
    public enum Stage {
        ARRIVED,
        /// FOLLOWERINFO received.
        INTRODUCED,
        /// LEADERINFO sent.
        INVITED,
        /// ACKEPOCH received.
        PROMISED,
        /// The log files are being searched for the learner's last zxid.
        SURVEYED,
        /// The missed txns are being sent from the log files. New proposals are not sent yet.
        CATCHING_UP,
        /// The history and NEWLEADER have been sent. New proposals are sent from now on.
        SYNCHRONISING,
        /// NEWLEADER acknowledged.
        SYNCHRONISED,
        /// UPTODATE sent.
        ACTIVE
    }

    private final LinkId link;
    private @Nullable ServerId server;
    private boolean observer;
    private boolean knowsLongCounters;
    private boolean saysWhatItReads;
    private Stage stage = Stage.ARRIVED;
    private Zxid lastZxid = Zxid.ZERO;
    private SnapshotPart held = SnapshotPart.NONE;
    private Zxid base = Zxid.ZERO;
    private boolean sentSnapshot;
    private String how = "";
    private long heardAtNanos;
    private long movedAtNanos = Long.MIN_VALUE;

    /// Pings are answered in order, so the counts match each reply to its ping.
    private long pingsSent;

    private long pingsAnswered;

    /// The oldest unacknowledged proposal and the newest one sent after it. These two are enough to measure the lag.
    private @Nullable Zxid oldest;

    private long oldestSentAtNanos;
    private @Nullable Zxid newest;
    private long newestSentAtNanos;

    public Learner(LinkId link, long nowNanos) {
        this.link = link;
        heardAtNanos = nowNanos;
    }

    public LinkId link() {
        return link;
    }

    /// Null until FOLLOWERINFO or OBSERVERINFO is received.
    @Nullable
    public ServerId server() {
        return server;
    }

    /// Why the learner must be rejected by the server `master`, or null if it is accepted.
    @Nullable
    public String objection(PeerMessage.LearnerInfo info, ServerId master, Configurations configurations) {
        if (isAtLeast(Stage.INTRODUCED)) {
            return "it sent FOLLOWERINFO or OBSERVERINFO twice";
        }
        if (info.server().equals(master)) {
            return "it has the id of this server; check its myid file";
        }
        if (info.protocolVersion() < PROTOCOL_VERSION) {
            return "it uses a protocol older than that of ZooKeeper 3.4";
        }
        if (info.configVersion() > configurations.newest().version()) {
            return "it has seen a newer configuration";
        }
        return null;
    }

    public void introduced(PeerMessage.LearnerInfo info) {
        server = info.server();
        observer = info.observer();
        knowsLongCounters = info.protocolVersion() >= PeerCodec.LONG_COUNTERS_VERSION;
        saysWhatItReads = info.readsBytes() > 0;
        stage = Stage.INTRODUCED;
    }

    /// The LEADERINFO packet for this learner. A learner that supports 40-bit counters gets no extensions flag,
    /// because it would read the flag as the first epoch with such counters.
    public PeerMessage.LeaderInfo invitation(long epoch, boolean extensions) {
        return new PeerMessage.LeaderInfo(epoch, PROTOCOL_VERSION, extensions && !knowsLongCounters);
    }

    /// Observers receive only committed txns and do not acknowledge them.
    public boolean isObserver() {
        return observer;
    }

    /// A backup needs every txn, whereas a server needs only the current state.
    boolean isBackup() {
        return observer && !saysWhatItReads && server != null && server.value() >= FIRST_BACKUP_ID;
    }

    public Stage stage() {
        return stage;
    }

    public boolean isAtLeast(Stage other) {
        return stage.compareTo(other) >= 0;
    }

    public void reached(Stage next) {
        stage = next;
    }

    /// Whether the learner runs ZooKeeper. ZooKeeper buffers a DIFF in memory until it is complete, and may keep
    /// snapshots that contain truncated txns.
    boolean isZooKeepers() {
        return !saysWhatItReads;
    }

    /// The last zxid that the learner reported in ACKEPOCH.
    Zxid lastZxid() {
        return lastZxid;
    }

    /// The part of a snapshot that the learner has from an interrupted transfer.
    SnapshotPart held() {
        return held;
    }

    public void promised(PeerMessage.AckEpoch ack) {
        lastZxid = ack.lastZxid();
        held = ack.held();
        stage = Stage.PROMISED;
    }

    /// The zxid up to which the learner is synchronized; later txns are sent as ordinary proposals. It is durable
    /// once NEWLEADER is acknowledged. The learner applies all txns up to it, so it must not serve until they are
    /// committed.
    public Zxid base() {
        return base;
    }

    /// Records that the log files are being read for this learner.
    ///
    /// @param upTo the last zxid being sent; during a search, the learner's own last zxid
    void reading(Stage next, Zxid upTo, long nowNanos) {
        base = upTo;
        movedAtNanos = nowNanos;
        stage = next;
    }

    /// Whether the learner is being sent txns or a snapshot to synchronize it.
    public boolean isTakingIn() {
        return stage == Stage.CATCHING_UP || stage == Stage.SYNCHRONISING;
    }

    void synchronising(Zxid base) {
        this.base = base;
        stage = Stage.SYNCHRONISING;
    }

    void sendingSnapshot() {
        sentSnapshot = true;
    }

    /// Whether the learner was sent a snapshot rather than only the missed txns.
    boolean isSentSnapshot() {
        return sentSnapshot;
    }

    /// Describes the synchronization for the log.
    String how() {
        return how;
    }

    void how(String words) {
        how = words;
    }

    public void heard(long nowNanos) {
        heardAtNanos = nowNanos;
    }

    /// Records progress of a large transfer to or from the learner.
    public void moved(long nowNanos) {
        movedAtNanos = nowNanos;
    }

    /// Whether a complete packet has been received since `nanos`.
    public boolean hasSpokenSince(long nanos) {
        return heardAtNanos >= nanos;
    }

    /// Whether there has been neither a packet nor transfer progress since `nanos`.
    boolean isSilentSince(long nanos) {
        return heardAtNanos < nanos && movedAtNanos < nanos;
    }

    long pinged() {
        return ++pingsSent;
    }

    void answeredPing() {
        pingsAnswered++;
    }

    long pingsAnswered() {
        return pingsAnswered;
    }

    void proposed(Zxid zxid, long nowNanos) {
        if (oldest == null) {
            oldest = zxid;
            oldestSentAtNanos = nowNanos;
        } else {
            newest = zxid;
            newestSentAtNanos = nowNanos;
        }
    }

    void acknowledged(Zxid zxid) {
        if (oldest != null && oldest.isAtMost(zxid)) {
            oldest = newest != null && newest.isAfter(zxid) ? newest : null;
            oldestSentAtNanos = newestSentAtNanos;
            newest = null;
        }
    }

    /// Whether a proposal sent before `nanos` is unacknowledged, and no transfer has made progress since then.
    boolean lagsSince(long nanos) {
        return oldest != null && oldestSentAtNanos < nanos && movedAtNanos < nanos;
    }
}
