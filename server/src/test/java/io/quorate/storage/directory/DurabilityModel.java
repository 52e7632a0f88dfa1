package io.quorate.storage.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.tree.Tree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/// Tracks the commands sent to storage and its replies, and derives from them which states recovery may find.
final class DurabilityModel {
    /// A point in a history: a txn, and the tree after it. The first point has no txn.
    record Point(@Nullable LoggedTxn txn, Tree tree) {
        Zxid zxid() {
            return tree.zxid();
        }

        Point then(LoggedTxn next) {
            return new Point(next, tree.apply(next.header(), next.txn()).tree());
        }
    }

    /// Any prefix of `points` that reaches `atLeast`.
    private record AllowedHistory(List<Point> points, Zxid atLeast) {
        boolean includes(Zxid end) {
            return !atLeast.isAfter(end) && indexOf(points, end) >= 0;
        }
    }

    private List<Point> durable = List.of(new Point(null, Tree.initial()));
    private final Queue<Effect.StorageCommand> pending = new ArrayDeque<>();
    private long accepted;
    private long current;

    /// The history that storage has reported as durable.
    List<Point> durable() {
        return durable;
    }

    Zxid end() {
        return durable.getLast().zxid();
    }

    long accepted() {
        return accepted;
    }

    long current() {
        return current;
    }

    static int indexOf(List<Point> points, Zxid zxid) {
        for (int i = points.size() - 1; i >= 0; i--) {
            if (points.get(i).zxid().equals(zxid)) {
                return i;
            }
        }
        return -1;
    }

    void submit(List<Effect.StorageCommand> commands) {
        pending.addAll(commands);
    }

    /// Records a reply, which must belong to the oldest pending command.
    void onReply(Event onReply) {
        // The snapshot thread replies to those commands.
        skipSnapshots();
        switch (onReply) {
            case Event.LogFlushed(Zxid zxid) -> flushed(zxid);
            case Event.EpochsSaved(long newAccepted, long newCurrent) -> {
                assertThat(pending.remove()).isEqualTo(new Effect.SaveEpochs(newAccepted, newCurrent));
                accepted = newAccepted;
                current = newCurrent;
            }
            case Event.LogTruncated(Tree tree, List<LoggedTxn> recent) -> {
                assertThat(pending.remove()).isEqualTo(new Effect.TruncateLog(tree.zxid()));
                int at = indexOf(durable, tree.zxid());
                assertThat(at).isNotNegative();
                durable = List.copyOf(durable.subList(0, at + 1));
                checkState("truncated", durable, tree, recent);
            }
            case Event.TruncationRefused(Zxid zxid) ->
                assertThat(pending.remove()).isEqualTo(new Effect.TruncateLog(zxid));
            case Event.SnapshotInstalled(Zxid zxid) -> {
                AllowedHistory installed = switch (pending.remove()) {
                    case Effect.InstallSnapshot(Tree tree) -> only(tree);
                    case Effect.ReplaceState(Tree tree) -> only(tree);
                    default -> throw new AssertionError("no installation was pending: " + onReply);
                };
                assertThat(installed.atLeast()).isEqualTo(zxid);
                durable = installed.points();
            }
            default -> throw new AssertionError("unexpected reply: " + onReply);
        }
    }

    private void flushed(Zxid zxid) {
        List<Point> longer = new ArrayList<>(durable);
        assertThat(pending.peek()).isInstanceOf(Effect.Append.class);
        while (longer.getLast().zxid().compareTo(zxid) < 0 && pending.peek() instanceof Effect.Append(LoggedTxn txn)) {
            pending.remove();
            longer.add(longer.getLast().then(txn));
        }
        assertThat(longer.getLast().zxid()).isEqualTo(zxid);
        durable = List.copyOf(longer);
    }

    private void skipSnapshots() {
        while (pending.peek() instanceof Effect.TakeSnapshot) {
            pending.remove();
        }
    }

    void checkAllAnswered() {
        skipSnapshots();
        assertThat(pending).isEmpty();
    }

    /// Checks that the recovered state is one of the allowed states. Does not change the model.
    void checkRecovered(String situation, Recovered found) {
        skipSnapshots();
        Zxid end = found.tree().zxid();
        List<AllowedHistory> possible = possible();
        AllowedHistory match = possible.stream()
                .filter(candidate -> candidate.includes(end))
                .findFirst()
                .orElseThrow(() -> new AssertionError(situation + ": found " + end + ", expected "
                        + possible.stream()
                                .map(one -> one.atLeast + " to "
                                        + one.points.getLast().zxid())
                                .toList()));
        checkState(situation, match.points.subList(0, indexOf(match.points, end) + 1), found.tree(), found.recent());
        checkEpochs(situation, found, end);
    }

    /// The histories that the interrupted command, if any, may have left on disk.
    private List<AllowedHistory> possible() {
        AllowedHistory acknowledged = new AllowedHistory(durable, end());
        return switch (pending.peek()) {
            case Effect.Append _ -> {
                List<Point> longer = new ArrayList<>(durable);
                for (Effect.StorageCommand command : pending) {
                    if (!(command instanceof Effect.Append(LoggedTxn txn))) {
                        break;
                    }
                    longer.add(longer.getLast().then(txn));
                }
                yield List.of(new AllowedHistory(longer, end()));
            }
            case Effect.TruncateLog(Zxid zxid, var _) ->
                List.of(indexOf(durable, zxid) >= 0 ? new AllowedHistory(durable, zxid) : acknowledged);
            case Effect.InstallSnapshot(Tree tree) -> List.of(withoutTxnsAfter(tree.zxid()), only(tree));
            case Effect.ReplaceState(Tree tree) -> List.of(acknowledged, only(tree));
            case null, default -> List.of(acknowledged);
        };
    }

    /// An installation first removes the txns after its snapshot, newest first.
    private AllowedHistory withoutTxnsAfter(Zxid zxid) {
        Zxid kept = durable.getFirst().zxid();
        for (Point point : durable) {
            kept = point.zxid().isAtMost(zxid) ? point.zxid() : kept;
        }
        return new AllowedHistory(durable, kept);
    }

    private static AllowedHistory only(Tree tree) {
        return new AllowedHistory(List.of(new Point(null, tree)), tree.zxid());
    }

    private static void checkState(String situation, List<Point> expected, Tree tree, List<LoggedTxn> recent) {
        Point last = expected.getLast();
        assertThat(tree.zxid()).as(situation).isEqualTo(last.zxid());
        assertThat(tree.contentEquals(last.tree())).as(situation + ": the tree").isTrue();
        assertThat(tree.digest()).as(situation).isEqualTo(last.tree().digest());
        List<LoggedTxn> txns = new ArrayList<>();
        for (Point point : expected.subList(Math.max(0, expected.size() - recent.size()), expected.size())) {
            if (point.txn() != null) {
                txns.add(point.txn());
            }
        }
        assertThat(recent).as(situation).hasSameSizeAs(txns);
        for (int i = 0; i < recent.size(); i++) {
            assertThat(recent.get(i).encoded())
                    .as(situation)
                    .isEqualTo(txns.get(i).encoded());
        }
    }

    private void checkEpochs(String situation, Recovered found, Zxid end) {
        long maxAccepted = accepted;
        long maxCurrent = current;
        if (pending.peek() instanceof Effect.SaveEpochs(long newAccepted, long newCurrent)) {
            maxAccepted = newAccepted;
            maxCurrent = newCurrent;
        }
        assertThat(found.acceptedEpoch()).as(situation).isBetween(accepted, maxAccepted);
        assertThat(found.currentEpoch()).as(situation).isBetween(current, Math.max(maxCurrent, end.epoch()));
        assertThat(found.currentEpoch()).as(situation).isLessThanOrEqualTo(found.acceptedEpoch());
    }

    /// Takes a recovered state as the new baseline, which must survive from now on.
    void adopt(Recovered found) {
        Zxid end = found.tree().zxid();
        for (AllowedHistory possible : possible()) {
            if (possible.includes(end)) {
                durable = List.copyOf(possible.points.subList(0, indexOf(possible.points, end) + 1));
                break;
            }
        }
        pending.clear();
        accepted = found.acceptedEpoch();
        current = found.currentEpoch();
    }
}
