package io.quorate.replica;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.Holding;
import java.util.List;

/// Why running servers wait for the operator, instead of electing or following a leader.
///
/// @param servers the servers that the cause is about, in ascending order
/// @param survivor the voter with the best history among those that are present, on which to run `quorate recover`;
///     or the server that leads
/// @param last the last txn that such a recovery surely keeps; {@link Zxid#ZERO} if it can read none
/// @param sides the histories between which the operator must choose; empty if there is no choice
public record Impasse(Cause cause, List<ServerId> servers, ServerId survivor, Zxid last, List<Side> sides) {

    public enum Cause {
        /// The `servers` may have writes that the others lack.
        ABSENT_VOTERS,

        /// No leader serves, and each of the `sides` has writes. All sides but one must rejoin.
        DIFFERENT_HISTORIES,

        /// The `servers` have damaged files, which hold more than any intact ones.
        DAMAGED_FILES,

        /// No voter has a history with which it may lead.
        NO_HISTORY,

        /// The first of the `sides` serves. The `servers` have writes of other histories, and wait until they rejoin.
        OTHER_HISTORY,

        /// The `survivor` serves, but its member list gives this server no vote.
        SERVES_ALONE,

        /// The tree of this server differs from that of its last leader, so it does not lead.
        WRONG_TREE
    }

    /// The servers with one history, and what the best of them has.
    public record Side(List<ServerId> servers, Holding holding) {
        public Side {
            servers = List.copyOf(servers);
        }
    }

    public Impasse {
        servers = List.copyOf(servers);
        sides = List.copyOf(sides);
    }

    public Impasse(Cause cause, List<ServerId> servers, ServerId survivor, Zxid last) {
        this(cause, servers, survivor, last, List.of());
    }

    /// Whether `quorate rejoin` on that server ends the wait, or is a part of what ends it.
    public boolean awaitsRejoinOf(ServerId server) {
        return awaitsRejoin() && servers.contains(server);
    }

    public boolean awaitsRejoin() {
        return cause == Cause.DIFFERENT_HISTORIES || cause == Cause.OTHER_HISTORY;
    }
}
