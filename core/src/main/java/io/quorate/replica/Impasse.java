package io.quorate.replica;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import java.util.List;

/// Why a quorum of running voters elects no leader. `quorate recover` on `survivor` ends the wait.
///
/// @param servers the voters that the cause is about, in ascending order
/// @param survivor the voter with the best history among those that are present
/// @param last the end of that history; {@link Zxid#ZERO} if it has no txn that can be read
public record Impasse(Cause cause, List<ServerId> servers, ServerId survivor, Zxid last) {

    public enum Cause {
        /// The `servers` may have writes that the others lack.
        ABSENT_VOTERS,

        /// The `servers` do not all have the same history, and each has writes.
        DIFFERENT_HISTORIES,

        /// The `servers` have damaged files, which hold more than any intact ones.
        DAMAGED_FILES,

        /// No voter has a history with which it may lead.
        NO_HISTORY
    }

    public Impasse {
        servers = List.copyOf(servers);
    }
}
