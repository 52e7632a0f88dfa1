package io.quorate.simulation.zookeeper;

import io.quorate.protocol.txn.Txn;
import io.quorate.simulation.Violation;
import io.quorate.tree.Tree;
import java.util.List;

/// What ends a ZooKeeper: its stack overflows in deep trees, and it fails when limits are deleted that belong to no
/// subtree. It ends again at each start, so that the ensemble has lost it.
///
/// @param levels how deep a tree may be
record ModelLimits(int levels) {
    private static final String SYSTEM = "/zookeeper";
    private static final String LIMITS = "/zookeeper_limits";
    private static final int QUOTAS_LENGTH = "/zookeeper/quota".length();

    boolean survives(Txn txn) {
        return switch (txn) {
            case Txn.Create create -> survives(create.path());
            case Txn.Delete delete -> !isLimitOfNothing(delete.path());
            case Txn.CloseSession(List<String> paths) ->
                paths == null || paths.stream().noneMatch(ModelLimits::isLimitOfNothing);
            case Txn.Multi(List<Txn> txns) -> txns.stream().allMatch(this::survives);
            case Txn.SetData _, Txn.SetAcl _, Txn.Check _, Txn.CreateSession _, Txn.Failed _ -> true;
        };
    }

    private boolean survives(String path) {
        return path.chars().filter(c -> c == '/').count() <= levels;
    }

    private static boolean isLimitOfNothing(String path) {
        if (!path.startsWith(SYSTEM) || !path.endsWith(LIMITS)) {
            return false;
        }
        String parent = path.substring(0, path.length() - LIMITS.length());
        String subtree = parent.substring(Math.min(QUOTAS_LENGTH, parent.length()));
        return subtree.replace('/', ' ').isBlank();
    }

    /// @throws Violation if a server would have ended
    void apply(Txn txn) {
        if (!survives(txn)) {
            throw new Violation("I-ZOOKEEPER", "a ZooKeeper applies %s, which ends it", txn);
        }
    }

    /// @throws Violation if a server would have ended
    void load(Tree tree) {
        tree.znodes().forEachRemaining(znode -> {
            if (!survives(znode.path())) {
                throw new Violation(
                        "I-ZOOKEEPER",
                        "a ZooKeeper loads the tree of %s, in which %s is more than %d levels deep, which ends it",
                        tree.zxid(),
                        znode.path(),
                        levels);
            }
        });
    }
}
