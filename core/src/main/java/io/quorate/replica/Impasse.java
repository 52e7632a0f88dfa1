package io.quorate.replica;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import java.util.List;

/// Why running servers wait for the operator, instead of electing or following a leader.
///
/// @param servers the voters that the cause is about, in ascending order
/// @param survivor the voter with the best history among those that are present, on which to run `quorate recover`
/// @param last the last txn that such a recovery surely keeps; {@link Zxid#ZERO} if it can read none
public record Impasse(Cause cause, List<ServerId> servers, ServerId survivor, Zxid last) {

    public enum Cause {
        /// The `servers` may have writes that the others lack.
        ABSENT_VOTERS,

        /// The `servers` do not all have the same history, and each has writes.
        DIFFERENT_HISTORIES,

        /// The `servers` have damaged files, which hold more than any intact ones.
        DAMAGED_FILES,

        /// No voter has a history with which it may lead.
        NO_HISTORY,

        /// The `servers` have acknowledged writes alone, and the other voters do not take these writes.
        FORKED,
        /// The `survivor` leads as the only voter since its recovery, and gives the others no data yet.
        RECOVERED_ALONE,

        /// The `survivor` was made the only voter by hand, and has continued this server's history.
        SERVES_ALONE,

        /// The tree of this server differs from that of its last leader, so it does not lead.
        WRONG_TREE
    }

    public Impasse {
        servers = List.copyOf(servers);
    }
}
