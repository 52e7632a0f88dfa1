package io.quorate.replica;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import org.jspecify.annotations.Nullable;

/// The logical size of the tree, and the limit at which the leader refuses growth.
///
/// @param limitBytes the smallest limit of all members; 0 for no limit
/// @param limitingServer the member with that limit; null if no member has a larger one
/// @param full whether growth is refused: the tree has reached the limit, or this server leads and has just refused
///     a large write
/// @param refusedWrites the writes that this server has refused as a leader, since its start
/// @param growingSince the latest growth of the tree, a 16th of the limit or more, came after this zxid
public record MemoryUse(
        long usedBytes,
        long limitBytes,
        @Nullable ServerId limitingServer,
        boolean full,
        long refusedWrites,
        Zxid growingSince,
        Clients clients) {
    public static final MemoryUse UNKNOWN = new MemoryUse(0, 0);

    /// Without refusals and clients.
    public MemoryUse(long usedBytes, long limitBytes) {
        this(usedBytes, limitBytes, null, limitBytes > 0 && usedBytes >= limitBytes, 0, Zxid.ZERO, Clients.NONE);
    }

    /// The watches and credentials on this server.
    ///
    /// @param limitBytes shrinks as the tree grows; 0 for no limit
    /// @param refusedRequests the watches, credentials and new sessions that this server has refused
    public record Clients(long usedBytes, long limitBytes, long refusedRequests) {
        public static final Clients NONE = new Clients(0, 0, 0);

        /// Whether the clients that use the most get no further watches or credentials.
        public boolean isFull() {
            return limitBytes > 0 && usedBytes >= limitBytes;
        }
    }
}
