package io.quorate.admin.conditions;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.model.SubtreeGrowth;
import io.quorate.operation.MemoryLimit;
import io.quorate.replica.MemoryUse;
import java.util.List;
import java.util.function.Supplier;

/// Whether the tree, or this server's watches and credentials, are near their memory limit or have reached it,
/// and whether this server's heap is too small for the tree.
public final class HeapCheck implements ConditionCheck {
    private static final double LOW_BEGINS = 0.8;
    private static final double LOW_ENDS = 0.75;

    private final Supplier<MemoryUse> uses;
    private final Supplier<List<SubtreeGrowth>> grown;
    private final boolean isStandalone;
    private volatile boolean wasLow;

    public HeapCheck(Supplier<MemoryUse> uses, Supplier<List<SubtreeGrowth>> grown, boolean isStandalone) {
        this.isStandalone = isStandalone;
        this.uses = uses;
        this.grown = grown;
    }

    @Override
    public List<Condition> evaluate() {
        MemoryUse use = uses.get();
        double share = wasLow ? LOW_ENDS : LOW_BEGINS;
        boolean treeIsLow = use.limitBytes() > 0 && use.usedBytes() >= use.limitBytes() * share;
        MemoryUse.Clients clients = use.clients();
        boolean clientsAreLow = clients.limitBytes() > 0 && clients.usedBytes() >= clients.limitBytes() * share;
        boolean heapIsLow = use.suspendedLimitBytes() > 0 && use.usedBytes() >= use.suspendedLimitBytes() * share;
        wasLow = treeIsLow || clientsAreLow || heapIsLow;
        if (use.excessiveBytes() > 0) {
            return List.of(ConditionKind.HEAP_FULL.with(
                    Sentence.of(
                            "This observer serves no clients: its heap is too small for a tree of %s.",
                            Amounts.bytes(use.excessiveBytes())),
                    heapFor(use.excessiveBytes())));
        }
        if (use.full()) {
            return List.of(ofTree(
                    ConditionKind.HEAP_FULL,
                    Sentence.of("Writes that add data are rejected: the tree takes %s.", amount(use)),
                    use));
        }
        if (clients.isFull()) {
            return List.of(ofClients(
                    ConditionKind.HEAP_FULL,
                    Sentence.of(
                            "New watches and credentials are rejected: on this server they take %s.",
                            amount(clients.usedBytes(), clients.limitBytes()))));
        }
        if (treeIsLow) {
            return List.of(ofTree(ConditionKind.HEAP_LOW, Sentence.of("The tree takes %s.", amount(use)), use));
        }
        if (heapIsLow) {
            return List.of(ConditionKind.HEAP_LOW.with(
                    Sentence.of(
                            "The heap can run out: the tree takes %s, and the memory limit of %s is suspended, as the tree has grown without it.",
                            Amounts.bytes(use.usedBytes()), Amounts.bytes(use.suspendedLimitBytes())),
                    heapFor(use.usedBytes())));
        }
        if (clientsAreLow) {
            return List.of(ofClients(
                    ConditionKind.HEAP_LOW,
                    Sentence.of(
                            "Watches and credentials on this server take %s.",
                            amount(clients.usedBytes(), clients.limitBytes()))));
        }
        return List.of();
    }

    private Condition ofTree(ConditionKind kind, Sentence sentence, MemoryUse use) {
        ServerId limiting = use.limitingServer();
        Condition condition = kind.with(
                sentence,
                limiting == null || isStandalone
                        ? Sentence.of("Delete znodes, or raise ZK_SERVER_HEAP.")
                        : Sentence.of(
                                "Server %s sets the limit. Delete znodes, or raise ZK_SERVER_HEAP on every voter. If that server is gone, restart the others.",
                                limiting));
        List<String> subtrees = grown.get().stream()
                .map(subtree -> subtree.path() + " (" + Amounts.bytes(subtree.bytes()) + ")")
                .toList();
        return subtrees.isEmpty()
                ? condition
                : condition.withDetail(Sentence.of("Subtrees that have grown: %s.", Amounts.list(subtrees)));
    }

    private static Sentence heapFor(long treeBytes) {
        long megabytes = Math.ceilDiv(MemoryLimit.withRoomFor(treeBytes).heapBytes(), 1 << 20);
        return Sentence.of("Set ZK_SERVER_HEAP=%s or more, and restart this server.", Long.toString(megabytes));
    }

    private static Condition ofClients(ConditionKind kind, Sentence sentence) {
        return kind.with(
                sentence,
                Sentence.of(
                        "Find the client with the most watches with quorate clients, and restart it. Or raise ZK_SERVER_HEAP."));
    }

    private static Sentence amount(MemoryUse use) {
        return amount(use.usedBytes(), use.limitBytes());
    }

    private static Sentence amount(long usedBytes, long limitBytes) {
        return Sentence.of(
                "%s, which is %s of the memory limit of %s",
                Amounts.bytes(usedBytes), Amounts.percent(usedBytes, limitBytes), Amounts.bytes(limitBytes));
    }
}
