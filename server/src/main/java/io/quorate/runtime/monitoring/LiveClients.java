package io.quorate.runtime.monitoring;

import io.quorate.admin.conditions.ClientCheck;
import io.quorate.metrics.Distribution;
import io.quorate.model.SessionId;
import io.quorate.replica.roles.Replica;
import io.quorate.transport.clients.statistics.Connections;
import io.quorate.tree.Tree;
import java.util.List;
import java.util.Map;
import java.util.function.ObjLongConsumer;

/// The clients of a running server.
record LiveClients(LiveServerStats stats) implements ClientCheck.Clients {

    @Override
    public long requests() {
        return stats.latencies().values().stream()
                .mapToLong(Distribution::count)
                .sum();
    }

    @Override
    public List<Connections.Row> connections() {
        return stats.connections().rows();
    }

    /// Only this asks the replica. It gives up if the replica is busy for seconds.
    @Override
    public void watches(int minTotal, ObjLongConsumer<SessionId> visitor) {
        if (stats.status().counts().watches() >= minTotal
                && !stats.diskCondition().isStalled()) {
            Map<SessionId, Integer> counts = stats.ask(Replica::watchCounts);
            if (counts != null) {
                counts.forEach(visitor::accept);
            }
        }
    }

    @Override
    public void ephemerals(int minTotal, ObjLongConsumer<SessionId> visitor) {
        Tree tree = stats.appliedTree();
        if (tree.ephemeralCount() >= minTotal) {
            tree.ephemeralOwners()
                    .forEach(owner ->
                            visitor.accept(owner, tree.ephemeralsOf(owner).size()));
        }
    }
}
