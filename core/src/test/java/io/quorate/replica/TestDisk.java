package io.quorate.replica;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.Configurations;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A server's stable storage, in memory. Commands are queued until they are executed; a crash discards the queue.
final class TestDisk {
    /// False simulates an empty data directory that was not initialized for a new server.
    boolean mayVote = true;

    private Tree base = Tree.fresh();
    private final List<LoggedTxn> log = new ArrayList<>();
    private long acceptedEpoch;
    private long currentEpoch;
    private @Nullable Configurations configurations;
    private Map<ServerId, Integer> readers = Map.of();
    private final ArrayDeque<Effect.StorageOrder> waiting = new ArrayDeque<>();

    void order(Effect.StorageOrder order) {
        if (order instanceof Effect.SaveReaders(var bytes)) {
            // This command has no completion event.
            readers = bytes;
        } else {
            waiting.add(order);
        }
    }

    boolean isIdle() {
        return waiting.isEmpty();
    }

    void crash() {
        waiting.clear();
    }

    Zxid last() {
        return log.isEmpty() ? base.zxid() : log.getLast().zxid();
    }

    /// The snapshot that the log continues.
    Tree base() {
        return base;
    }

    @Nullable
    Configurations configurations() {
        return configurations;
    }

    /// The txns after `from` up to `upTo`.
    List<LoggedTxn> history(Zxid from, Zxid upTo) {
        return log.stream()
                .filter(txn -> txn.zxid().isAfter(from) && txn.zxid().isAtMost(upTo))
                .toList();
    }

    Event survey(Effect.SurveyLog order) {
        List<LoggedTxn> missed = history(order.learners(), order.upTo());
        if (missed.isEmpty() || base.zxid().isAfter(order.learners())) {
            return new Event.LogUnproven(order.link(), "the log begins later");
        }
        int bytes = missed.stream().mapToInt(txn -> txn.encoded().length).sum();
        if (bytes > order.mostBytes()) {
            return new Event.LogUnproven(order.link(), "it is longer");
        }
        Zxid before = log.stream()
                .map(LoggedTxn::zxid)
                .filter(zxid -> zxid.isAtMost(order.learners()))
                .reduce(base.zxid(), (one, next) -> next);
        return new Event.LogSurveyed(order.link(), before, missed.getFirst().zxid());
    }

    /// The saved configurations, or the `written` ones from the operator's files if none were saved.
    Configurations configurations(Configurations written) {
        if (configurations == null) {
            configurations = written;
        }
        return configurations;
    }

    /// Simulates an operator who deletes the saved configuration, so that the next start uses a new one.
    void forgetConfigurations() {
        configurations = null;
    }

    Recovered recover() {
        return new Recovered(
                tree(), List.copyOf(log), acceptedEpoch, currentEpoch, mayVote, Recovered.Replayed.NOTHING, readers);
    }

    private Tree tree() {
        Tree tree = base;
        for (LoggedTxn txn : log) {
            tree = tree.apply(txn.header(), txn.txn()).tree();
        }
        return tree;
    }

    /// Executes the oldest command. Up to `batch` consecutive appends share one flush.
    @Nullable
    Event work(int batch) {
        return switch (waiting.removeFirst()) {
            case Effect.Append(LoggedTxn first) -> {
                log.add(first);
                while (log.size() < Integer.MAX_VALUE
                        && --batch > 0
                        && waiting.peek() instanceof Effect.Append(LoggedTxn txn)) {
                    waiting.removeFirst();
                    log.add(txn);
                }
                yield new Event.LogFlushed(last());
            }
            case Effect.SaveEpochs(long accepted, long current) -> {
                acceptedEpoch = accepted;
                currentEpoch = current;
                yield new Event.EpochsSaved(accepted, current);
            }
            case Effect.SaveConfigurations(Configurations saved) -> {
                configurations = saved;
                yield null;
            }
            case Effect.SaveReaders _ -> null;
            case Effect.TruncateLog(Zxid zxid) -> truncate(zxid);
            case Effect.InstallSnapshot(Tree tree) -> {
                base = tree;
                log.clear();
                yield new Event.SnapshotInstalled(tree.zxid());
            }
            case Effect.ReplaceState(Tree tree) -> {
                base = tree;
                log.clear();
                yield new Event.SnapshotInstalled(tree.zxid());
            }
            case Effect.TakeSnapshot(Tree tree) -> {
                base = tree;
                log.removeIf(txn -> txn.zxid().isAtMost(tree.zxid()));
                yield new Event.SnapshotTaken(tree.zxid());
            }
        };
    }

    private Event truncate(Zxid zxid) {
        boolean found = base.zxid().equals(zxid)
                || log.stream().anyMatch(txn -> txn.zxid().equals(zxid));
        if (!found) {
            return new Event.TruncationRefused(zxid);
        }
        log.removeIf(txn -> txn.zxid().isAfter(zxid));
        return new Event.LogTruncated(tree(), List.copyOf(log));
    }
}
