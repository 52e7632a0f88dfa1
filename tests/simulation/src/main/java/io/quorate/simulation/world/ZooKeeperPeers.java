package io.quorate.simulation.world;

import io.quorate.operation.ZooKeeperLimits;
import java.util.EnumSet;
import java.util.Set;

/// Which servers of an ensemble are ZooKeeper models.
///
/// @param servers a bit mask; bit 0 is server 1
/// @param bugs the bugs that each model has
/// @param maxDepth the maximum tree depth that the models survive; far below the real limit, so that clients
///     reach it
public record ZooKeeperPeers(long servers, Set<ZooKeeperBug> bugs, int maxDepth) {
    /// Deeper than any znode that ordinary client requests use.
    public static final int MIN_DEPTH_LIMIT = 4;

    /// All servers are Quorate.
    public static final ZooKeeperPeers NONE = new ZooKeeperPeers(0, Set.of(), ZooKeeperLimits.MAX_DEPTH);

    public ZooKeeperPeers {
        bugs = Set.copyOf(bugs);
    }

    public boolean has(long server) {
        return ((servers >> (server - 1)) & 1) == 1;
    }

    /// Whether all servers are Quorate.
    public boolean isEmpty() {
        return servers == 0;
    }

    /// Whether any model has a bug.
    public boolean areFaulty() {
        return servers != 0 && !bugs.isEmpty();
    }

    /// The bugs as a bit mask, for the text form of a plan.
    public long bugBits() {
        return bugs.stream().mapToLong(ZooKeeperBug::bit).sum();
    }

    public static ZooKeeperPeers of(long servers, long bugBits, int maxDepth) {
        EnumSet<ZooKeeperBug> bugs = EnumSet.noneOf(ZooKeeperBug.class);
        for (ZooKeeperBug fault : ZooKeeperBug.values()) {
            if ((bugBits & fault.bit()) != 0) {
                bugs.add(fault);
            }
        }
        return new ZooKeeperPeers(servers, bugs, maxDepth);
    }
}
