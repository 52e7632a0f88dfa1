package io.quorate.simulation.world;

import io.quorate.operation.ZooKeeperLimits;
import java.util.EnumSet;
import java.util.Set;

/// Which servers of an ensemble are of another make.
///
/// @param servers bit 0 is server 1
/// @param faults what each of them may do wrong
/// @param levels how deep a tree may be without ending them; far less than in earnest, so that clients get there
public record Others(long servers, Set<Misdeed> faults, int levels) {
    /// Deeper than any znode that clients need.
    public static final int LEAST_LEVELS = 4;

    /// All are the product's.
    public static final Others NONE = new Others(0, Set.of(), ZooKeeperLimits.MAX_DEPTH);

    public Others {
        faults = Set.copyOf(faults);
    }

    public boolean has(long server) {
        return ((servers >> (server - 1)) & 1) == 1;
    }

    /// Whether all servers are the product's.
    public boolean areNone() {
        return servers == 0;
    }

    /// Whether somebody may do something wrong.
    public boolean areFaulty() {
        return servers != 0 && !faults.isEmpty();
    }

    /// The faults as one number, for texts.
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
