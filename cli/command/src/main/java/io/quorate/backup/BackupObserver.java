package io.quorate.backup;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerCodec;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.replica.synchronization.Learner;
import io.quorate.transport.quorum.QuorumPort;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Follows a leader as an observer over one connection, and writes its txns into a chapter.
///
/// A leader synchronizes a learner by its zxid alone, but a different history may use the same zxids. So the
/// backup requests its own last txn again, and continues only if it receives an identical txn.
final class BackupObserver {
    /// A leader drops the earlier of two learners with the same id, and processes in containers have equal
    /// pids.
    private static final ServerId SELF =
            new ServerId(Learner.FIRST_BACKUP_ID + ThreadLocalRandom.current().nextInt(1_000_000_000));

    /// Why the connection has ended.
    sealed interface End {
        /// All txns so far are written, and either the backup is not continuous or the chapter is full.
        record Complete() implements End {}

        /// The connection was lost or could not be made.
        record Lost() implements End {}

        /// A port has accepted the connection, but no leader has replied.
        record NoReply() implements End {}

        /// The leader offers only a snapshot at `zxid`, not the requested txns.
        record OnlySnapshot(Zxid zxid) implements End {}

        /// The leader's history is not that of the chapter.
        record OtherHistory(String why) implements End {}
    }

    private static final LinkId LINK = new LinkId(-1);
    private static final int CONNECT_MILLIS = 10_000;

    private static final int ANNOUNCE_MILLIS = 2_000;

    /// A proxy accepts connections for a follower too, and may then stay silent.
    private static final int FIRST_REPLY_MILLIS = 5_000;

    /// Leaders ping twice in a tick.
    private static final int READ_TIMEOUT_MILLIS = 60_000;

    /// How often a continuous backup records that it is still up to date.
    private static final int CONFIRM_EVERY_MILLIS = 5_000;

    private static final Pattern SERVER_LINE = Pattern.compile("(?m)^server\\.(\\d{1,18})=");

    private final QuorumPort port;
    private final ReceivedEvents received;
    private final ChapterWriter chapter;
    private final BackupWriter writer;

    /// Proposed and not committed yet.
    private final ArrayDeque<LoggedTxn> proposed = new ArrayDeque<>();

    /// The last zxid that the backup reports to the leader.
    private final Zxid asked;

    private boolean awaitsLastTxn;

    /// Whether the leader is known to share the chapter's history, and not just its last zxid.
    private boolean sameHistory;

    private boolean connected;
    private boolean upToDate;
    private long epoch;
    private List<Long> servers = List.of();

    /// The leader sends all txns that were committed before this time ahead of UPTODATE.
    private long askedAtMillis;

    private long snapshotAtMillis;
    private long confirmedAtMillis;
    private @Nullable End end;

    /// @param repeatsLastTxn false if the leader no longer has it; then the digest of the next txn is the proof
    BackupObserver(
            QuorumPort port,
            ReceivedEvents received,
            ChapterWriter chapter,
            boolean repeatsLastTxn,
            BackupWriter writer) {
        this.port = port;
        this.received = received;
        this.chapter = chapter;
        this.writer = writer;
        Zxid last = chapter.isEmpty() ? Zxid.ZERO : chapter.last();
        awaitsLastTxn = repeatsLastTxn && !last.isEpochStart();
        if (awaitsLastTxn) {
            asked = new Zxid(last.value() - 1);
        } else {
            // Zxid 0 would request a snapshot. If the ensemble had no txn yet, the backup needs all txns instead.
            asked = repeatsLastTxn && !chapter.isEmpty() && last.equals(Zxid.ZERO) ? Zxid.startOf(1) : last;
        }
        sameHistory = last.equals(Zxid.ZERO);
    }

    /// Blocks until the end.
    ///
    /// @param leaders quorum ports to try; the first one that accepts is used
    End run(List<InetSocketAddress> leaders) throws IOException, InterruptedException {
        port.dial(LINK, leaders, CONNECT_MILLIS);
        port.flush();
        while (end == null) {
            Event event = received.next(connected && epoch == 0 ? FIRST_REPLY_MILLIS : READ_TIMEOUT_MILLIS);
            if (event == null) {
                end = lost();
            } else {
                handle(event);
            }
            if (end != null || (upToDate && received.isEmpty())) {
                chapter.flush();
            }
            port.flush();
        }
        if (end instanceof End.Complete) {
            announceBackup();
        }
        port.drop(LINK);
        port.flush();
        return end;
    }

    private End lost() {
        return connected && epoch == 0 ? new End.NoReply() : new End.Lost();
    }

    /// The leader takes a ping as the sign of a backup. Closing the link at once could discard it, so a question that
    /// every leader answers follows it.
    private void announceBackup() throws IOException, InterruptedException {
        send(new PeerMessage.LearnerPing(chapter.last(), Map.of()));
        send(new PeerMessage.Revalidate(SessionId.NONE, 0));
        port.flush();
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ANNOUNCE_MILLIS);
        while (System.nanoTime() - deadlineNanos < 0) {
            Event event = received.next(ANNOUNCE_MILLIS);
            if (event == null
                    || event instanceof Event.LinkLost
                    || (event instanceof Event.FromLeader from && from.message() instanceof PeerMessage.Revalidated)) {
                return;
            }
        }
    }

    /// Whether the leader has confirmed the chapter on this connection.
    boolean wasUpToDate() {
        return upToDate;
    }

    private void handle(Event event) throws IOException {
        switch (event) {
            case Event.LeaderConnected ignored -> {
                connected = true;
                send(new PeerMessage.LearnerInfo(true, 0, SELF, PeerCodec.PROTOCOL_VERSION, 0));
            }
            case Event.FromLeader(var ignored, var message) -> handle(message);
            case Event.SnapshotReceived(var ignored, Tree tree) -> {
                chapter.install(tree, snapshotAtMillis);
                writer.report("Received " + tree.znodeCount() + " znodes as they were at " + tree.zxid() + ".");
            }
            case Event.LinkLost ignored -> end = lost();
            default -> {
                // These messages concern only members of the ensemble.
            }
        }
    }

    private void handle(PeerMessage.FromLeader message) throws IOException {
        switch (message) {
            case PeerMessage.LeaderInfo info -> {
                epoch = info.newEpoch();
                askedAtMillis = System.currentTimeMillis();
                send(new PeerMessage.AckEpoch(asked, OptionalLong.empty()));
            }
            case PeerMessage.Diff ignored -> {
                if (chapter.isEmpty()) {
                    // The ensemble has no txn yet.
                    chapter.install(Tree.initial(), askedAtMillis);
                }
            }
            case PeerMessage.Trunc(Zxid zxid) -> {
                if (asked.isAfter(zxid)) {
                    end = lacksLastTxn();
                }
            }
            case PeerMessage.Snap snap -> {
                snapshotAtMillis = System.currentTimeMillis();
                end = chapter.isEmpty() ? null : new End.OnlySnapshot(snap.zxid());
            }
            case PeerMessage.Proposal(LoggedTxn txn) -> proposed.add(txn);
            case PeerMessage.Commit(Zxid zxid) -> commit(zxid);
            case PeerMessage.CommitAndActivate(Zxid zxid, var ignored) -> commit(zxid);
            case PeerMessage.Inform(LoggedTxn txn) -> write(txn);
            case PeerMessage.InformAndActivate(LoggedTxn txn, var ignored) -> write(txn);
            case PeerMessage.NewLeader(var ignored, String config) -> {
                servers = SERVER_LINE
                        .matcher(config)
                        .results()
                        .map(line -> Long.valueOf(line.group(1)))
                        .sorted()
                        .toList();
                send(new PeerMessage.Ack(Zxid.startOf(epoch)));
            }
            case PeerMessage.UpToDate ignored -> onUpToDate();
            case PeerMessage.LeaderPing(Zxid zxid) -> onPing(zxid);
            // These carry no txn.
            case PeerMessage.HandOver ignored -> {}
            case PeerMessage.HandOverRefused ignored -> {}
            case PeerMessage.InSync ignored -> {}
            case PeerMessage.LastMove ignored -> {}
            case PeerMessage.Flushed ignored -> {}
            case PeerMessage.Renewed ignored -> {}
            case PeerMessage.Expiries ignored -> {}
            case PeerMessage.Revalidated ignored -> {}
            case PeerMessage.Synced ignored -> {}
            case PeerMessage.Unrecognized ignored -> {}
        }
    }

    private void commit(Zxid zxid) throws IOException {
        while (end == null && !proposed.isEmpty() && proposed.getFirst().zxid().isAtMost(zxid)) {
            write(proposed.removeFirst());
        }
    }

    private void write(LoggedTxn txn) throws IOException {
        if (awaitsLastTxn && txn.zxid().isAfter(asked)) {
            compareWithLastTxn(txn);
        } else if (txn.zxid().isAfter(chapter.last())) {
            String fault = chapter.append(txn, upToDate);
            end = fault == null ? null : new End.OtherHistory(fault);
            sameHistory = true;
            writer.received(txn);
            if (end == null && upToDate && !writer.follows()) {
                confirm(0);
            }
        }
    }

    private void compareWithLastTxn(LoggedTxn txn) throws IOException {
        awaitsLastTxn = false;
        sameHistory = chapter.history().endsWith(txn);
        if (!sameHistory) {
            end = lacksLastTxn();
        } else if (chapter.history().lastTxn() == null) {
            writer.snapshotDated(txn.header().timeMillis());
        }
    }

    private End lacksLastTxn() {
        return new End.OtherHistory("the leader does not have the same txn " + chapter.last());
    }

    private void onUpToDate() throws IOException {
        if (awaitsLastTxn) {
            end = lacksLastTxn();
        } else if (!chapter.history().isExact()) {
            end = new End.OtherHistory(HistoryReplay.disagreement(chapter.last()));
        } else {
            upToDate = true;
            chapter.saveEpochs(epoch);
            confirm(askedAtMillis);
            writer.report("In step with the leader of epoch " + epoch + " at " + chapter.last() + ".");
        }
    }

    private void onPing(Zxid lastProposed) throws IOException {
        if (!upToDate) {
            return;
        }
        send(new PeerMessage.LearnerPing(lastProposed, Map.of()));
        long now = System.currentTimeMillis();
        if (Math.abs(now - confirmedAtMillis) >= CONFIRM_EVERY_MILLIS) {
            // A ping that was queued, or that announces later txns, does not prove that the backup is up to date.
            boolean isCurrent =
                    received.isEmpty() && (lastProposed.isAtMost(chapter.last()) || lastProposed.isEpochStart());
            confirm(isCurrent ? now : 0);
        }
    }

    private void confirm(long millis) throws IOException {
        chapter.confirm(sameHistory ? millis : 0, servers);
        confirmedAtMillis = System.currentTimeMillis();
        end = writer.follows() ? null : new End.Complete();
    }

    private void send(PeerMessage message) {
        port.send(LINK, message);
    }
}
