package io.quorate.simulation.world;

import io.quorate.operation.ZooKeeperLimits;
import java.util.EnumSet;
import java.util.Set;

/// Which servers of an ensemble are ZooKeeper models.
///
/// @param servers a bit mask; bit 0 is server 1
/// @param faults the bugs that each model has
/// @param levels the maximum tree depth that the models survive; far below the real limit, so that clients
///     reach it
public record Others(long servers, Set<Misdeed> faults, int levels) {
    /// Deeper than any znode that ordinary client requests use.
    public static final int LEAST_LEVELS = 4;

    /// All servers are Quorate.
    public static final Others NONE = new Others(0, Set.of(), ZooKeeperLimits.MAX_DEPTH);

    public Others {
        faults = Set.copyOf(faults);
    }

    public boolean has(long server) {
        return ((servers >> (server - 1)) & 1) == 1;
    }

    /// Whether all servers are Quorate.
    public boolean areNone() {
        return servers == 0;
    }

    /// Whether any model has a bug.
    public boolean areFaulty() {
        return servers != 0 && !faults.isEmpty();
    }

    /// The bugs as a bit mask, for the text form of a plan.
    public long faultBits() {
        return faults.stream().mapToLong(Misdeed::bit).sum();
    }

    public static Others of(long servers, long faultBits, int levels) {
        EnumSet<Misdeed> faults = EnumSet.noneOf(Misdeed.class);
        for (Misdeed fault : Misdeed.values()) {
            if ((faultBits & fault.bit()) != 0) {
                faults.add(fault);
            }
        }
        return new Others(servers, faults, levels);
    }
}
