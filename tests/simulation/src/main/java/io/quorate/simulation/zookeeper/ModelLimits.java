package io.quorate.simulation.zookeeper;

import io.quorate.protocol.txn.Txn;
import io.quorate.simulation.report.Guarantee;
import io.quorate.tree.Tree;
import java.util.List;

/// The conditions that crash a ZooKeeper server: a stack overflow in a deep tree, and the deletion of quota
/// limits without a subtree. The crash repeats at each start, so the ensemble loses that server.
///
/// @param maxDepth the maximum tree depth
record ModelLimits(int maxDepth) {
    private static final String SYSTEM = "/zookeeper";
    private static final String LIMITS = "/zookeeper_limits";
    private static final int QUOTAS_LENGTH = "/zookeeper/quota".length();

    boolean survives(Txn txn) {
        return switch (txn) {
            case Txn.Create create -> survives(create.path());
            case Txn.Delete delete -> !isLimitsWithoutSubtree(delete.path());
            case Txn.CloseSession(List<String> paths) ->
                paths == null || paths.stream().noneMatch(ModelLimits::isLimitsWithoutSubtree);
            case Txn.Multi(List<Txn> txns) -> txns.stream().allMatch(this::survives);
            case Txn.SetData _, Txn.SetAcl _, Txn.Check _, Txn.CreateSession _, Txn.Failed _ -> true;
        };
    }

    private boolean survives(String path) {
        return path.chars().filter(c -> c == '/').count() <= maxDepth;
    }

    private static boolean isLimitsWithoutSubtree(String path) {
        if (!path.startsWith(SYSTEM) || !path.endsWith(LIMITS)) {
            return false;
        }
        String parent = path.substring(0, path.length() - LIMITS.length());
        String subtree = parent.substring(Math.min(QUOTAS_LENGTH, parent.length()));
        return subtree.replace('/', ' ').isBlank();
    }

    /// @throws InvariantViolation if the txn would crash a ZooKeeper server
    void apply(Txn txn) {
        if (!survives(txn)) {
            throw Guarantee.I_ZOOKEEPER.violation("a ZooKeeper server applies %s, which crashes it", txn);
        }
    }

    /// @throws InvariantViolation if loading the tree would crash a ZooKeeper server
    void load(Tree tree) {
        tree.znodes().forEachRemaining(znode -> {
            if (!survives(znode.path())) {
                throw Guarantee.I_ZOOKEEPER.violation(
                        "a ZooKeeper server crashes loading the tree at %s, as %s is more than %d levels deep",
                        tree.zxid(), znode.path(), maxDepth);
            }
        });
    }
}
