package io.quorate.simulation.world;

import io.quorate.zab.quorum.EnsembleConfig;
import org.jspecify.annotations.Nullable;

/// The software and the `server.N` lines of a machine.
///
/// @param members with reconfiguration, the machine's files have the members instead
/// @param foreign null for Quorate
public record Installation(
        EnsembleConfig members,
        boolean standalone,
        boolean reconfigurable,
        @Nullable ForeignServer foreign) {}
