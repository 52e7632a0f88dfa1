package io.quorate.undelete;

import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.subtree.SequenceCounter;
import io.quorate.subtree.ZnodePaths;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds in a log how a subtree was deleted. A recursive deletion is many txns: those of one session, without a long
/// pause, and without creations of that session in the subtree.
final class Deletions implements Consumer<LoggedTxn> {
    /// Longer than an election, and than the minute after which a server deletes an empty container.
    private static final long MAX_PAUSE_MILLIS = 70_000;

    /// @param first and `last` are its txns
    record Deletion(TxnHeader first, TxnHeader last, long znodes) {
        /// Containers go with their last children.
        boolean includes(TxnHeader header, Txn.Delete delete) {
            return header.session().equals(first.session()) || delete.type() == OpCode.DELETE_CONTAINER;
        }
    }

    /// A place at which the files break off: their end, or a gap.
    ///
    /// @param running a recursive deletion that was under way
    /// @param nextMillis the time of the first txn after it
    record Break(Zxid zxid, @Nullable Deletion running, long nextMillis) {}

    /// A deletion whose last txn is older than this was not under way.
    private static final long RUNNING_MILLIS = 5_000;

    private static final int MAX_RECENT = 8;

    private final String top;
    private final List<Break> gaps = new ArrayList<>();
    private final Deque<Deletion> recent = new ArrayDeque<>();
    private Zxid last = Zxid.UNKNOWN;
    private long lastMillis;
    private final Map<SessionId, Deletion> running = new HashMap<>();

    /// The release of a lock is no deletion to undo.
    private final Set<String> ephemerals = new HashSet<>();

    private @Nullable Deletion latest;
    private @Nullable Deletion ofTop;
    private long deletedZnodes;

    Deletions(String top) {
        this.top = top;
    }

    /// The parts of a txn that have taken effect.
    static List<Txn> changesOf(LoggedTxn logged) {
        List<Txn> txns = logged.txn() instanceof Txn.Multi multi ? multi.txns() : List.of(logged.txn());
        return txns.stream().anyMatch(Txn.Failed.class::isInstance) ? List.of() : txns;
    }

    @Override
    public void accept(LoggedTxn logged) {
        TxnHeader header = logged.header();
        if (header.zxid().isAfter(last) && !header.zxid().follows(last)) {
            skipTo(header.zxid());
        }
        if (!gaps.isEmpty() && gaps.getLast().nextMillis() == Long.MAX_VALUE) {
            Break gap = gaps.removeLast();
            gaps.add(new Break(gap.zxid(), gap.running(), header.timeMillis()));
        }
        last = header.zxid();
        lastMillis = header.timeMillis();
        for (Txn txn : changesOf(logged)) {
            switch (txn) {
                case Txn.ZnodeTxn other
                when !ZnodePaths.isWithin(other.path(), top) || SequenceCounter.isGuest(other.path()) -> {}
                case Txn.Create create when create.ephemeral() -> ephemerals.add(create.path());
                case Txn.Create create -> {
                    ephemerals.remove(create.path());
                    running.remove(header.session());
                }
                case Txn.Delete delete -> onDelete(header, delete);
                case Txn.CloseSession(List<String> owned) -> {
                    running.remove(header.session());
                    Stream.ofNullable(owned).flatMap(List::stream).forEach(ephemerals::remove);
                }
                default -> {
                    // A session may change data and ACLs while it deletes.
                }
            }
        }
    }

    /// The files have this state next.
    void skipTo(Zxid zxid) {
        if (!last.equals(Zxid.UNKNOWN) && !last.equals(zxid)) {
            gaps.add(end());
        }
        last = zxid;
    }

    Break end() {
        boolean isRunning = latest != null
                && latest.znodes() > 1
                && running.containsValue(latest)
                && lastMillis - latest.last().timeMillis() < RUNNING_MILLIS;
        return new Break(last, isRunning ? latest : null, Long.MAX_VALUE);
    }

    /// The oldest first.
    List<Break> gaps() {
        return gaps;
    }

    /// The gap in which this deletion may have begun.
    Optional<Break> gapBefore(Deletion deletion) {
        return gaps.reversed().stream()
                .filter(gap -> deletion.first().zxid().isAfter(gap.zxid())
                        && deletion.first().timeMillis() - gap.nextMillis() <= MAX_PAUSE_MILLIS)
                .findFirst();
    }

    private void onDelete(TxnHeader header, Txn.Delete delete) {
        boolean isTop = delete.path().equals(top);
        boolean isByServer = delete.type() == OpCode.DELETE_CONTAINER;
        if (ephemerals.remove(delete.path()) || (isByServer && !isTop)) {
            return;
        }
        deletedZnodes++;
        Deletion before = isByServer ? latest : running.get(header.session());
        latest = before == null || header.timeMillis() - before.last().timeMillis() > MAX_PAUSE_MILLIS
                ? new Deletion(header, header, 1)
                : new Deletion(before.first(), header, before.znodes() + 1);
        running.put(header.session(), latest);
        recent.remove(before);
        recent.addFirst(latest);
        if (recent.size() > MAX_RECENT) {
            recent.removeLast();
        }
        if (isTop) {
            ofTop = latest;
            running.clear();
        }
    }

    /// The latest deletion that has included the top znode.
    @Nullable
    Deletion ofTop() {
        return ofTop;
    }

    /// The latest first.
    List<Deletion> recent() {
        return List.copyOf(recent);
    }

    long deletedZnodes() {
        return deletedZnodes;
    }
}
