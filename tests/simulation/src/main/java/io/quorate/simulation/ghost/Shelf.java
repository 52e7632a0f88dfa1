package io.quorate.simulation.ghost;

import io.quorate.replica.Event;
import io.quorate.simulation.report.Violation;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/// Tracks the durable content of one server's disk and its pending storage commands. A crash leaves the durable
/// content plus any prefix of the pending commands.
final class Shelf {
    private final Subject server;
    private final Past beginning;
    private final ArrayDeque<Order> orders = new ArrayDeque<>();
    private Past history;
    private Past ordered;
    private long acceptedEpoch;
    private long currentEpoch;

    /// The content before the disk was damaged; null if it is undamaged, or the server has restarted since.
    private @Nullable Shelf whole;

    /// A pending storage command, and the history after it.
    private sealed interface Order {
        Past after();

        record Append(Past after) implements Order {}

        record SaveEpochs(Past after, long accepted, long current) implements Order {}

        record Truncate(Past after) implements Order {}

        record Install(Past after) implements Order {}
    }

    Shelf(Subject server, Past beginning) {
        this.server = server;
        this.beginning = beginning;
        history = beginning;
        ordered = beginning;
    }

    /// The durable history.
    Past history() {
        return history;
    }

    /// The history after all pending commands.
    Past ordered() {
        return ordered;
    }

    long acceptedEpoch() {
        return acceptedEpoch;
    }

    long currentEpoch() {
        return currentEpoch;
    }

    /// Whether the installation of this snapshot is pending.
    boolean awaits(Past installation) {
        return orders.stream().anyMatch(order -> order instanceof Order.Install(Past after) && after == installation);
    }

    /// The number of pending commands.
    int orders() {
        return orders.size();
    }

    // ---- commands

    void append(Past past) {
        order(new Order.Append(past));
    }

    void saveEpochs(long accepted, long current) {
        order(new Order.SaveEpochs(ordered, accepted, current));
    }

    void truncate(Past end) {
        order(new Order.Truncate(end));
    }

    void install(Past received) {
        order(new Order.Install(received));
    }

    private void order(Order order) {
        orders.addLast(order);
        ordered = order.after();
    }

    // ---- results

    /// @return whether the history was truncated or replaced
    boolean answered(Event answer) {
        switch (answer) {
            case Event.LogFlushed(var zxid) -> {
                while (orders.peekFirst() instanceof Order.Append(Past after)
                        && after.zxid().isAtMost(zxid)) {
                    orders.removeFirst();
                    history = after;
                }
                if (!history.zxid().equals(zxid)) {
                    throw unexpected(answer);
                }
            }
            case Event.EpochsSaved(long accepted, long current) -> {
                if (!(orders.pollFirst() instanceof Order.SaveEpochs(Past _, long a, long c))
                        || a != accepted
                        || c != current) {
                    throw unexpected(answer);
                }
                acceptedEpoch = accepted;
                currentEpoch = current;
            }
            case Event.LogTruncated(var tree, var _) -> {
                if (!(orders.pollFirst() instanceof Order.Truncate(Past end))
                        || !end.zxid().equals(tree.zxid())) {
                    throw unexpected(answer);
                }
                history = end;
                return true;
            }
            case Event.TruncationRefused _ -> {
                if (!(orders.pollFirst() instanceof Order.Truncate) || !orders.isEmpty()) {
                    throw unexpected(answer);
                }
                ordered = history;
            }
            case Event.SnapshotInstalled(var zxid) -> {
                if (!(orders.pollFirst() instanceof Order.Install(Past received))
                        || !received.zxid().equals(zxid)) {
                    throw unexpected(answer);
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

    private Violation unexpected(Event answer) {
        return new Violation(
                "I-DURABLE",
                "the storage of server %s reports %s, but %s is durable and pending are %s",
                server,
                answer,
                history,
                orders);
    }

    // ---- crashes

    /// Marks the content as lost.
    void damaged() {
        Shelf before = whole == null ? copy() : whole;
        restarted(beginning, 0, 0);
        whole = before;
    }

    private Shelf copy() {
        Shelf copy = new Shelf(server, beginning);
        copy.restarted(history, acceptedEpoch, currentEpoch);
        copy.orders.addAll(orders);
        copy.ordered = ordered;
        return copy;
    }

    /// The content before the disk was damaged; this object if it is undamaged, or the server has restarted
    /// since.
    Shelf whole() {
        return whole == null ? this : whole;
    }

    /// Resets the content to the recovered state.
    void restarted(Past found, long accepted, long current) {
        whole = null;
        orders.clear();
        history = found;
        ordered = found;
        acceptedEpoch = accepted;
        currentEpoch = current;
    }

    /// Whether a crash may leave this history, ignoring the epochs.
    boolean mayLeave(Past found) {
        if (found == history) {
            return true;
        }
        Past before = history;
        for (Order order : orders) {
            boolean half = order instanceof Order.Truncate(Past end) && before.contains(found) && found.contains(end);
            if (half || found == order.after()) {
                return true;
            }
            before = order.after();
        }
        return false;
    }

    /// Whether a crash and a flipped bit may leave this history. A corrupt last txn looks like a torn write;
    /// the server must detect any other corruption.
    boolean mayLeaveDamaged(Past found, long accepted, long current) {
        boolean lastIsLost =
                isLastLost(history, found) || orders.stream().anyMatch(order -> isLastLost(order.after(), found));
        return (lastIsLost || mayLeave(found)) && accepted >= acceptedEpoch && current >= currentEpoch;
    }

    private static boolean isLastLost(Past past, Past found) {
        return past.length() > 0 && past.before() == found;
    }

    /// Whether a crash may leave this history with these epochs. The two epoch files are written one after the
    /// other. Recovery raises currentEpoch to the epoch of the last txn.
    boolean mayLeave(Past found, long accepted, long current) {
        Past before = history;
        long nowAccepted = acceptedEpoch;
        long nowCurrent = currentEpoch;
        boolean possible = found == before && fits(found, current, nowCurrent) && accepted == nowAccepted;
        for (Order order : orders) {
            switch (order) {
                case Order.SaveEpochs(Past _, long a, long c) -> {
                    possible |= found == before && accepted == a && fits(found, current, nowCurrent);
                    nowAccepted = a;
                    nowCurrent = c;
                }
                case Order.Truncate(Past end) -> {
                    boolean half = before.contains(found) && found.contains(end);
                    possible |= half && accepted == nowAccepted && fits(found, current, nowCurrent);
                }
                case Order.Append _, Order.Install _ -> {
                    // These are atomic.
                }
            }
            before = order.after();
            possible |= found == before && accepted == nowAccepted && fits(found, current, nowCurrent);
        }
        return possible;
    }

    private static boolean fits(Past found, long current, long stored) {
        return current == Math.max(stored, found.epoch());
    }
}
