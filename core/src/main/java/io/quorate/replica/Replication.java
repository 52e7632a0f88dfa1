package io.quorate.replica;

import io.quorate.model.Zxid;
import java.util.Set;

/// Details of a replica that monitoring rarely needs, so that {@link Status} does not compute them for each batch.
///
/// @param lastLogged the last txn that was passed to the log
/// @param pendingRevalidations the sessions that wait for the leader's permission to resume here
/// @param synchronizedLearners on a leader, the links of the learners that have finished synchronizing
public record Replication(Zxid lastLogged, int pendingRevalidations, Set<LinkId> synchronizedLearners) {
    public Replication {
        synchronizedLearners = Set.copyOf(synchronizedLearners);
    }
}
