package io.quorate.replica.leader;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerCodec;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.SnapshotPart;
import io.quorate.replica.LinkId;
import io.quorate.replica.state.ServerContext;
import org.jspecify.annotations.Nullable;

/// What a leader, or an observer master, knows of one learner's link.
public final class Learner {
    /// The version of the leader–learner protocol since 3.4.
    public static final int PROTOCOL_VERSION = 0x10000;

    /// `quorate backup` is an observer with an id from here on, far above those of members.
    public static final long FIRST_BACKUP_ID = 1_000_000;

    /// How far the learner has come.
    public enum Stage {
        ARRIVED,
        /// FOLLOWERINFO received.
        INTRODUCED,
        /// LEADERINFO sent.
        INVITED,
        /// ACKEPOCH received.
        PROMISED,
        /// The log files are being searched for the end of its history.
        SURVEYED,
        /// What it lacks is being sent from the log files. It hears of nothing new before that is done.
        CATCHING_UP,
        /// The history and NEWLEADER have been sent; proposals are forwarded from here on.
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

    /// Pings are answered in order, so counting says which one an answer is for.
    private long pingsSent;

    private long pingsAnswered;

    /// The oldest proposal without an acknowledgement, and the newest one sent since: two say how long a learner lags.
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

    /// Null until it has introduced itself.
    @Nullable
    public ServerId server() {
        return server;
    }

    /// Why it cannot learn from `master`; null if it can.
    @Nullable
    public String objection(PeerMessage.LearnerInfo info, ServerContext master) {
        if (isAtLeast(Stage.INTRODUCED)) {
            return "it introduced itself twice";
        }
        if (info.server().equals(master.id())) {
            return "it has the id of this server; check its myid file";
        }
        if (info.protocolVersion() < PROTOCOL_VERSION) {
            return "it speaks a protocol older than that of ZooKeeper 3.4";
        }
        if (info.configVersion() > master.configurations().newest().version()) {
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

    /// The answer to its introduction. A server that knows long counters would take the word about extensions for the
    /// epoch in which they began.
    public PeerMessage.LeaderInfo invitation(long epoch, boolean extensions) {
        return new PeerMessage.LeaderInfo(epoch, PROTOCOL_VERSION, extensions && !knowsLongCounters);
    }

    /// It is told what is committed, and not asked.
    public boolean isObserver() {
        return observer;
    }

    /// A backup needs every txn, where a server only needs the present state.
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

    /// Whether it is one of ZooKeeper's: they hold in memory what they are sent until it is complete, and may keep
    /// snapshots of what they are told to cut off.
    boolean isZooKeepers() {
        return !saysWhatItReads;
    }

    /// The end of the history it reported.
    Zxid lastZxid() {
        return lastZxid;
    }

    /// What it has of a snapshot that broke off.
    SnapshotPart held() {
        return held;
    }

    public void promised(PeerMessage.AckEpoch ack) {
        lastZxid = ack.lastZxid();
        held = ack.held();
        stage = Stage.PROMISED;
    }

    /// How far its history was the leader's before it was sent the first proposal; durable once it acknowledges
    /// NEWLEADER. It has applied all of that, so it must not serve before that is committed.
    public Zxid base() {
        return base;
    }

    /// The log files are read for it.
    ///
    /// @param upTo the end of what is being sent; of its own history, if that is still looked for
    void reading(Stage next, Zxid upTo, long nowNanos) {
        base = upTo;
        movedAtNanos = nowNanos;
        stage = next;
    }

    /// Whether it is being sent history.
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

    /// Whether it was sent the whole state and not only what it missed.
    boolean isSentSnapshot() {
        return sentSnapshot;
    }

    /// How it is brought into step, for people.
    String how() {
        return how;
    }

    void how(String words) {
        how = words;
    }

    public void heard(long nowNanos) {
        heardAtNanos = nowNanos;
    }

    /// It is saying something long, or taking it in.
    public void moved(long nowNanos) {
        movedAtNanos = nowNanos;
    }

    /// Whether it has said something to its end since.
    public boolean hasSpokenSince(long nanos) {
        return heardAtNanos >= nanos;
    }

    /// Whether nothing at all has come from it or been taken by it since.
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

    /// Whether a proposal sent before `nanos` has not been acknowledged, though nothing has been on its way since.
    boolean lagsSince(long nanos) {
        return oldest != null && oldestSentAtNanos < nanos && movedAtNanos < nanos;
    }
}
