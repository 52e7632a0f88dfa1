package io.quorate.replica.state;

import io.quorate.model.ServerId;
import io.quorate.zab.election.TxnLimits;
import io.quorate.zab.quorum.Configurations;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The maximum txn size that all servers of the ensemble can read. A server that cannot read a txn could never
/// synchronize again, because the txn stays in the history.
///
/// Each server reports its limit in election notifications and in FOLLOWERINFO. The limits are persisted, because
/// servers that are down count too. ZooKeeper servers report no limit.
public final class PeerTxnLimits {
    /// Bounds the memory for non-members, because any peer can claim any server id.
    private static final int MOST_STRANGERS = 100;

    private static final int SAYS_NOTHING = 0;
    private static final int UNKNOWN = -1;

    private final ServerId self;
    private final TxnLimits limits;
    private final SortedMap<ServerId, Integer> said;

    /// The connected followers, including non-members: a new server follows before it becomes a member.
    private List<ServerId> followers = List.of();

    /// The server with the lowest limit.
    private ServerId least;

    private int leastBytes = UNKNOWN;

    /// A server that reports no limit; null if all servers report one.
    private @Nullable ServerId silent;

    /// The versions of the configurations for which the cached results were computed.
    private long current;

    private long lastSeen;

    /// @param said the persisted limits; 0 for a server that reports none
    public PeerTxnLimits(ServerId self, TxnLimits limits, Map<ServerId, Integer> said) {
        this.self = self;
        this.limits = limits;
        this.said = new TreeMap<>(said);
        least = self;
    }

    /// Records the limit that a server has reported.
    ///
    /// @param bytes 0 if the server reports no limit
    /// @return whether the limits have changed and must be persisted
    public boolean heard(ServerId server, int bytes, Configurations members) {
        boolean stranger = members.member(server) == null;
        if (server.equals(self)
                || Integer.valueOf(bytes).equals(said.get(server))
                || (stranger && said.size() >= MOST_STRANGERS)) {
            return false;
        }
        said.put(server, bytes);
        leastBytes = UNKNOWN;
        return true;
    }

    /// Sets the connected followers. They count like members, because they receive all proposals.
    public void followedBy(List<ServerId> others) {
        if (!followers.equals(others)) {
            followers = List.copyOf(others);
            leastBytes = UNKNOWN;
        }
    }

    /// The limits to persist.
    public Map<ServerId, Integer> said() {
        return Collections.unmodifiableMap(said);
    }

    /// The limit that this server reports to the others.
    public int ownBytes() {
        return limits.readBytes();
    }

    /// The limit of `server`, or the assumed limit if it has reported none.
    public int bytesOf(ServerId server) {
        if (server.equals(self)) {
            return limits.proposedBytes();
        }
        int bytes = said.getOrDefault(server, SAYS_NOTHING);
        return bytes == SAYS_NOTHING ? limits.silentBytes() : bytes;
    }

    /// The maximum size of a txn that may be proposed.
    public int leastBytes(Configurations members) {
        compareAll(members);
        return leastBytes;
    }

    /// A member or follower that reports no limit and may therefore run ZooKeeper; null if there is none.
    public @Nullable ServerId silent(Configurations members) {
        compareAll(members);
        return silent;
    }

    private void compareAll(Configurations members) {
        if (leastBytes == UNKNOWN
                || members.current().version() != current
                || members.lastSeen().version() != lastSeen) {
            current = members.current().version();
            lastSeen = members.lastSeen().version();
            least = self;
            leastBytes = bytesOf(self);
            silent = null;
            members.current().members().keySet().forEach(this::compare);
            members.lastSeen().members().keySet().forEach(this::compare);
            followers.forEach(this::compare);
        }
    }

    private void compare(ServerId member) {
        if (!member.equals(self) && said.getOrDefault(member, SAYS_NOTHING) == SAYS_NOTHING) {
            silent = member;
        }
        int bytes = bytesOf(member);
        if (bytes < leastBytes) {
            least = member;
            leastBytes = bytes;
        }
    }

    /// The server whose limit is {@link #leastBytes}.
    public ServerId least() {
        return least;
    }
}
