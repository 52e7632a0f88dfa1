package io.quorate.simulation.checker;

import io.quorate.replica.Recovered;
import io.quorate.simulation.world.ServerView;
import org.jspecify.annotations.Nullable;

/// Recovers from a copy of a server's disk, as a restart would, without affecting the server.
public interface DiskReloader {
    /// For tests without simulated disks.
    DiskReloader NEVER = _ -> null;

    /// Returns null if the disk cannot be inspected now, for example during a change.
    @Nullable
    Recovered reload(ServerView server);
}
