package io.quorate.simulation.checker;

import io.quorate.replica.Event;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.report.InvariantViolation;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// Tracks the durable content of one server's disk and its pending storage commands. A crash leaves the durable
/// content plus any prefix of the pending commands.
final class DiskChecker {
    private final TrackedServer server;
    private final TxnHistory beginning;
    private final ArrayDeque<Command> pendingCommands = new ArrayDeque<>();
    private TxnHistory history;
    private TxnHistory pendingHistory;
    private long acceptedEpoch;
    private long currentEpoch;

    /// The content before the disk was damaged; null if it is undamaged, or the server has restarted since.
    private @Nullable DiskChecker undamaged;

    /// A pending storage command, and the history after it.
    private sealed interface Command {
        TxnHistory after();

        record Append(TxnHistory after) implements Command {}

        record SaveEpochs(TxnHistory after, long accepted, long current) implements Command {}

        record Truncate(TxnHistory after) implements Command {}

        record Install(TxnHistory after) implements Command {}
    }

    DiskChecker(TrackedServer server, TxnHistory beginning) {
        this.server = server;
        this.beginning = beginning;
        history = beginning;
        pendingHistory = beginning;
    }

    /// The durable history.
    TxnHistory history() {
        return history;
    }

    /// The history after all pending commands.
    TxnHistory pendingHistory() {
        return pendingHistory;
    }

    long acceptedEpoch() {
        return acceptedEpoch;
    }

    long currentEpoch() {
        return currentEpoch;
    }

    /// Whether the installation of this snapshot is pending.
    boolean isInstalling(TxnHistory installation) {
        return pendingCommands.stream()
                .anyMatch(order -> order instanceof Command.Install(TxnHistory after) && after == installation);
    }

    /// The number of pending commands.
    int pendingCommands() {
        return pendingCommands.size();
    }

    // ---- commands

    void append(TxnHistory txnHistory) {
        order(new Command.Append(txnHistory));
    }

    void saveEpochs(long accepted, long current) {
        order(new Command.SaveEpochs(pendingHistory, accepted, current));
    }

    void truncate(TxnHistory end) {
        order(new Command.Truncate(end));
    }

    void install(TxnHistory received) {
        order(new Command.Install(received));
    }

    private void order(Command order) {
        pendingCommands.addLast(order);
        pendingHistory = order.after();
    }

    // ---- results

    /// @return whether the history was truncated or replaced
    boolean onResult(Event result) {
        switch (result) {
            case Event.LogFlushed(var zxid) -> {
                while (pendingCommands.peekFirst() instanceof Command.Append(TxnHistory after)
                        && after.zxid().isAtMost(zxid)) {
                    pendingCommands.removeFirst();
                    history = after;
                }
                if (!history.zxid().equals(zxid)) {
                    throw unexpected(result);
                }
            }
            case Event.EpochsSaved(long accepted, long current) -> {
                if (!(pendingCommands.pollFirst() instanceof Command.SaveEpochs(TxnHistory _, long a, long c))
                        || a != accepted
                        || c != current) {
                    throw unexpected(result);
                }
                acceptedEpoch = accepted;
                currentEpoch = current;
            }
            case Event.LogTruncated(var tree, var _) -> {
                if (!(pendingCommands.pollFirst() instanceof Command.Truncate(TxnHistory end))
                        || !end.zxid().equals(tree.zxid())) {
                    throw unexpected(result);
                }
                history = end;
                return true;
            }
            case Event.TruncationRefused _ -> {
                if (!(pendingCommands.pollFirst() instanceof Command.Truncate) || !pendingCommands.isEmpty()) {
                    throw unexpected(result);
                }
                pendingHistory = history;
            }
            case Event.SnapshotInstalled(var zxid) -> {
                if (!(pendingCommands.pollFirst() instanceof Command.Install(TxnHistory received))
                        || !received.zxid().equals(zxid)) {
                    throw unexpected(result);
                }
                history = received;
                return true;
            }
            default -> {
                // The server's own snapshots do not change the history.
            }
        }
        return false;
    }

    private InvariantViolation unexpected(Event result) {
        return Guarantee.I_DURABLE.violation(
                "the storage of server %s reports %s, but %s is durable and pending are %s",
                server, result, history, pendingCommands);
    }

    // ---- crashes

    /// Marks the content as lost.
    void damaged() {
        DiskChecker before = undamaged == null ? copy() : undamaged;
        restarted(beginning, 0, 0);
        undamaged = before;
    }

    private DiskChecker copy() {
        DiskChecker copy = new DiskChecker(server, beginning);
        copy.restarted(history, acceptedEpoch, currentEpoch);
        copy.pendingCommands.addAll(pendingCommands);
        copy.pendingHistory = pendingHistory;
        return copy;
    }

    /// The content before the disk was damaged; this object if it is undamaged, or the server has restarted
    /// since.
    DiskChecker undamaged() {
        return undamaged == null ? this : undamaged;
    }

    /// Resets the content to the recovered state.
    void restarted(TxnHistory found, long accepted, long current) {
        undamaged = null;
        pendingCommands.clear();
        history = found;
        pendingHistory = found;
        acceptedEpoch = accepted;
        currentEpoch = current;
    }

    /// Whether a crash may leave this history, ignoring the epochs.
    boolean mayRecover(TxnHistory found) {
        if (found == history) {
            return true;
        }
        TxnHistory before = history;
        for (Command order : pendingCommands) {
            if (mayLeavePartly(order, before, found) || found == order.after()) {
                return true;
            }
            before = order.after();
        }
        return false;
    }

    /// A truncation and an installation remove the txns after their zxid, newest first.
    private static boolean mayLeavePartly(Command order, TxnHistory before, TxnHistory found) {
        if (!(order instanceof Command.Truncate || order instanceof Command.Install) || !before.contains(found)) {
            return false;
        }
        TxnHistory kept = before;
        while (kept.zxid().isAfter(order.after().zxid())) {
            kept = kept.previous();
        }
        return found.contains(kept);
    }

    /// Whether a crash and a flipped bit may leave this history. A corrupt last txn looks like a torn write;
    /// the server must detect any other corruption.
    boolean mayRecoverAfterDamage(TxnHistory found, long accepted, long current) {
        boolean lastIsLost = isLastLost(history, found)
                || pendingCommands.stream().anyMatch(order -> isLastLost(order.after(), found));
        return (lastIsLost || mayRecover(found)) && accepted >= acceptedEpoch && current >= currentEpoch;
    }

    private static boolean isLastLost(TxnHistory txnHistory, TxnHistory found) {
        return txnHistory.length > 0 && txnHistory.previous() == found;
    }

    /// Whether a crash may leave this history with these epochs. The two epoch files are written one after the
    /// other. Recovery raises currentEpoch to the epoch of the last txn.
    boolean mayRecover(TxnHistory found, long accepted, long current) {
        TxnHistory before = history;
        long nowAccepted = acceptedEpoch;
        long nowCurrent = currentEpoch;
        boolean possible = found == before && fits(found, current, nowCurrent) && accepted == nowAccepted;
        for (Command order : pendingCommands) {
            switch (order) {
                case Command.SaveEpochs(TxnHistory _, long a, long c) -> {
                    possible |= found == before && accepted == a && fits(found, current, nowCurrent);
                    nowAccepted = a;
                    nowCurrent = c;
                }
                case Command.Truncate _, Command.Install _ -> {
                    boolean half = mayLeavePartly(order, before, found);
                    possible |= half && accepted == nowAccepted && fits(found, current, nowCurrent);
                }
                case Command.Append _ -> {
                    // It is atomic.
                }
            }
            before = order.after();
            possible |= found == before && accepted == nowAccepted && fits(found, current, nowCurrent);
        }
        return possible;
    }

    private static boolean fits(TxnHistory found, long current, long stored) {
        return current == Math.max(stored, found.epoch());
    }
}
