package io.quorate.replica.synchronization;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.peer.PeerCapabilities;
import io.quorate.protocol.peer.PeerCapabilities.Feature;
import io.quorate.protocol.peer.PeerCodec;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.Progress;
import io.quorate.protocol.peer.SnapshotPart;
import io.quorate.replica.Effect;
import io.quorate.replica.LinkId;
import io.quorate.replica.liveness.Silence;
import io.quorate.replica.step.Outbox;
import io.quorate.zab.quorum.Configurations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The state that a leader or observer master keeps for one connected learner.
public final class Learner {
    /// `quorate backup` connects as an observer with at least this id, far above the ids of members.
    public static final long FIRST_BACKUP_ID = 1_000_000;

    private static final int MIN_PINGS = 10;

    /// The learner's progress through discovery and synchronization.
    public enum Stage {
        CONNECTED,
        /// FOLLOWERINFO received.
        INFO_RECEIVED,
        /// The learner is rejoining, and waits for its admission.
        AWAITING_ADMISSION,
        /// LEADERINFO sent.
        EPOCH_PROPOSED,
        /// ACKEPOCH received.
        EPOCH_ACCEPTED,
        /// The log files are being searched for the learner's last zxid.
        SEARCHING_LOG,
        /// The missed txns are being sent from the log files. New proposals are not sent yet.
        CATCHING_UP,
        /// The history and NEWLEADER have been sent. New proposals are sent from now on.
        SYNCHRONIZING,
        /// NEWLEADER acknowledged.
        SYNCHRONIZED,
        /// UPTODATE sent.
        ACTIVE
    }

    private final LinkId link;
    private final Outbox outbox;
    private @Nullable ServerId server;
    private boolean observer;
    private List<Progress.EpochStart> epochs = List.of();
    private PeerCapabilities capabilities = PeerCapabilities.NONE;
    private boolean keepsExpiries;

    /// Null unless the learner gets heartbeats.
    private @Nullable Silence silence;

    /// The last INSYNC packet that the learner was sent.
    private List<ServerId> knownInSync = List.of();

    private Stage stage = Stage.CONNECTED;
    private Zxid lastZxid = Zxid.ZERO;
    private SnapshotPart partialSnapshot = SnapshotPart.NONE;
    private Zxid syncedZxid = Zxid.ZERO;
    private boolean sentSnapshot;
    private String syncDescription = "";
    private long lastPacketNanos;
    private long lastProgressNanos = Long.MIN_VALUE;

    /// Pings are answered in order, so the counts match each reply to its ping.
    private long pingsSent;

    private long pingsAnswered;
    private long firstPingReplyNanos = Long.MAX_VALUE;
    private long timedPing;
    private long timedPingNanos;
    private boolean needsSnapshot;
    private long minRoundTripNanos = Long.MAX_VALUE;

    /// The oldest unacknowledged proposal and the newest one sent after it. These two are enough to measure the lag.
    private @Nullable Zxid oldestUnacked;

    private long oldestSentAtNanos;
    private @Nullable Zxid newestUnacked;
    private long newestSentAtNanos;
    private long ackLatencyNanos = Long.MAX_VALUE;
    private long measuredSinceNanos = Long.MIN_VALUE;

    public Learner(LinkId link, Outbox outbox, long nowNanos) {
        this.link = link;
        this.outbox = outbox;
        lastPacketNanos = nowNanos;
    }

    /// The ids of the learners that pass `filter`, in a list that the caller may change.
    public static List<ServerId> servers(Collection<Learner> learners, Predicate<Learner> filter) {
        List<ServerId> servers = new ArrayList<>();
        for (Learner learner : learners) {
            if (learner.server != null && filter.test(learner)) {
                servers.add(learner.server);
            }
        }
        return servers;
    }

    public void send(PeerMessage.FromLeader message) {
        outbox.emit(new Effect.SendToPeer(link, message));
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
    public String rejectionReason(PeerMessage.LearnerInfo info, ServerId master, Configurations configurations) {
        if (isAtLeast(Stage.INFO_RECEIVED)) {
            return "it sent FOLLOWERINFO or OBSERVERINFO twice";
        }
        if (info.server().equals(master)) {
            return "it has the id of this server; check its myid file";
        }
        if (info.protocolVersion() < PeerCodec.PROTOCOL_VERSION) {
            return "it uses a protocol older than that of ZooKeeper 3.4";
        }
        if (info.configVersion() > configurations.newest().version()) {
            return "it has seen a newer configuration";
        }
        return null;
    }

    public void onLearnerInfo(PeerMessage.LearnerInfo info) {
        server = info.server();
        observer = info.observer();
        capabilities = info.capabilities();
        Progress progress = info.report().progress();
        epochs = progress == null ? List.of() : progress.epochs();
        stage = Stage.INFO_RECEIVED;
    }

    /// Whether the epoch of its last txn was established with a history that ended at `zxid`.
    boolean beganLastEpochAfter(Zxid zxid) {
        return zxid.isAfter(Zxid.ZERO)
                && !lastZxid().isEpochStart()
                && epochs.stream()
                        .anyMatch(start -> start.epoch() == lastZxid().epoch()
                                && start.after().equals(zxid));
    }

    /// The LEADERINFO packet for this learner. ZooKeeper gets no further fields: a release that supports 40-bit
    /// counters would read them as the first epoch with such counters.
    public PeerMessage.LeaderInfo leaderInfo(long epoch, PeerCapabilities leader, @Nullable Lineage lineage) {
        return supportsFailover()
                ? new PeerMessage.LeaderInfo(epoch, PeerCodec.PROTOCOL_VERSION, false, leader, lineage)
                : new PeerMessage.LeaderInfo(epoch, PeerCodec.PROTOCOL_VERSION);
    }

    /// Whether the learner is up to date and reads the packets that ZooKeeper lacks.
    public boolean takesPartInFailover() {
        return supportsFailover() && stage == Stage.ACTIVE;
    }

    boolean holdsClients() {
        return capabilities.has(Feature.HELD_CLIENTS);
    }

    public boolean supportsFailover() {
        return capabilities.has(Feature.FAILOVER);
    }

    public boolean commitsEarly() {
        return !observer && supportsFailover();
    }

    public void markKeepsExpiries() {
        keepsExpiries = true;
    }

    /// Whether the learner is up to date and keeps a copy of the expiry times.
    public boolean keepsExpiries() {
        return keepsExpiries && stage == Stage.ACTIVE;
    }

    public void startHeartbeats(Silence timer) {
        silence = timer;
    }

    public boolean getsHeartbeats() {
        return silence != null;
    }

    /// Whether the learner has not answered its heartbeats in time.
    public boolean isSilent() {
        return silence != null && silence.isTooLong();
    }

    public List<ServerId> knownInSync() {
        return knownInSync;
    }

    public void setKnownInSync(List<ServerId> voters) {
        knownInSync = voters;
    }

    /// Observers receive only committed txns and do not acknowledge them.
    public boolean isObserver() {
        return observer;
    }

    /// A backup needs every txn, whereas a server needs only the current state.
    public boolean isBackup() {
        return observer && capabilities.mayRunZooKeeper() && server != null && server.value() >= FIRST_BACKUP_ID;
    }

    public Stage stage() {
        return stage;
    }

    public boolean isAtLeast(Stage other) {
        return stage.compareTo(other) >= 0;
    }

    public void setStage(Stage next) {
        stage = next;
    }

    /// Whether the learner runs ZooKeeper. ZooKeeper buffers a DIFF in memory until it is complete, and may keep
    /// snapshots that contain truncated txns.
    boolean runsZooKeeper() {
        return capabilities.mayRunZooKeeper();
    }

    /// The last zxid that the learner reported in ACKEPOCH.
    public Zxid lastZxid() {
        return lastZxid;
    }

    /// The part of a snapshot that the learner has from an interrupted transfer.
    SnapshotPart partialSnapshot() {
        return partialSnapshot;
    }

    public void onAckEpoch(PeerMessage.AckEpoch ack) {
        lastZxid = ack.lastZxid();
        partialSnapshot = ack.received();
        needsSnapshot = ack.needsSnapshot();
        stage = Stage.EPOCH_ACCEPTED;
    }

    public boolean needsSnapshot() {
        return needsSnapshot;
    }

    /// The zxid up to which the learner is synchronized; later txns are sent as ordinary proposals. It is durable
    /// once NEWLEADER is acknowledged. The learner applies all txns up to it, so it must not serve until they are
    /// committed.
    public Zxid syncedZxid() {
        return syncedZxid;
    }

    /// Records that the log files are being read for this learner.
    ///
    /// @param upTo the last zxid being sent; during a search, the learner's own last zxid
    void startReadingLog(Stage next, Zxid upTo, long nowNanos) {
        syncedZxid = upTo;
        lastProgressNanos = nowNanos;
        stage = next;
    }

    /// Whether the learner is being sent txns or a snapshot to synchronize it.
    public boolean isReceivingHistory() {
        return stage == Stage.CATCHING_UP || stage == Stage.SYNCHRONIZING;
    }

    void markSynchronizing(Zxid syncedZxid) {
        this.syncedZxid = syncedZxid;
        stage = Stage.SYNCHRONIZING;
    }

    void markSnapshotSent() {
        sentSnapshot = true;
    }

    /// Whether the learner was sent a snapshot rather than only the missed txns.
    boolean wasSentSnapshot() {
        return sentSnapshot;
    }

    /// Describes the synchronization for the log.
    String syncDescription() {
        return syncDescription;
    }

    void syncDescription(String description) {
        syncDescription = description;
    }

    public void onPacket(long nowNanos) {
        lastPacketNanos = nowNanos;
        if (silence != null) {
            silence.onPacket();
        }
    }

    /// A frozen learner falls behind with its replies before it counts as silent.
    public boolean answersPings() {
        return pingsSent - pingsAnswered <= 2;
    }

    public long lastPacketNanos() {
        return lastPacketNanos;
    }

    /// Records progress of a large transfer to or from the learner.
    public void onTransferProgress(long nowNanos) {
        lastProgressNanos = nowNanos;
        if (silence != null) {
            silence.onPacket();
        }
    }

    /// Whether a complete packet has been received since `nanos`.
    public boolean hasSentPacketSince(long nanos) {
        return lastPacketNanos >= nanos;
    }

    /// Whether there has been neither a packet nor transfer progress since `nanos`.
    public boolean isInactiveSince(long nanos) {
        return lastPacketNanos < nanos && lastProgressNanos < nanos;
    }

    public long nextPingNumber(long nowNanos) {
        if (pingsAnswered >= timedPing) {
            timedPing = pingsSent + 1;
            timedPingNanos = nowNanos;
        }
        return ++pingsSent;
    }

    public long pingsSent() {
        return pingsSent;
    }

    public void onPingReply() {
        firstPingReplyNanos = Math.min(firstPingReplyNanos, lastPacketNanos);
        if (++pingsAnswered == timedPing) {
            minRoundTripNanos = Math.min(minRoundTripNanos, lastPacketNanos - timedPingNanos);
        }
    }

    /// The shortest on this link, which leaves out load and pauses. Zero at first, as a new process answers slowly.
    public long roundTripNanos() {
        return pingsAnswered < MIN_PINGS ? 0 : minRoundTripNanos;
    }

    public long pingsAnswered() {
        return pingsAnswered;
    }

    public void onProposalSent(Zxid zxid, long nowNanos) {
        if (oldestUnacked == null) {
            oldestUnacked = zxid;
            oldestSentAtNanos = nowNanos;
        } else {
            newestUnacked = zxid;
            newestSentAtNanos = nowNanos;
        }
    }

    public void onAck(Zxid zxid) {
        if (oldestUnacked != null && oldestUnacked.isAtMost(zxid)) {
            if (oldestSentAtNanos >= measuredSinceNanos) {
                ackLatencyNanos = lastPacketNanos - oldestSentAtNanos;
            }
            oldestUnacked = newestUnacked != null && newestUnacked.isAfter(zxid) ? newestUnacked : null;
            oldestSentAtNanos = newestSentAtNanos;
            newestUnacked = null;
        }
    }

    /// The proposals that were sent before `nanos` do not count for {@link #ackLatencyNanos}.
    public void measureSince(long nanos) {
        measuredSinceNanos = nanos;
    }

    /// How long the learner took to acknowledge a recent proposal; `Long.MAX_VALUE` before the first one.
    public long ackLatencyNanos() {
        return ackLatencyNanos;
    }

    /// Whether a proposal sent before `nanos` is unacknowledged, and no transfer has made progress since then.
    public boolean lagsSince(long nanos) {
        return oldestUnacked != null && oldestSentAtNanos < nanos && lastProgressNanos < nanos;
    }

    /// Whether the learner has served its clients since `nanos` without a proposal that is committed by now.
    boolean isStaleSince(long nanos, Zxid committed) {
        return oldestUnacked != null
                && oldestUnacked.isAtMost(committed)
                && Math.max(oldestSentAtNanos, firstPingReplyNanos) < nanos;
    }
}
