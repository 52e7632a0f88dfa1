package io.quorate.simulation.ghost;

import io.quorate.replica.Recovered;
import io.quorate.simulation.world.ServerView;
import org.jspecify.annotations.Nullable;

/// Recovers from a copy of a server's disk, as a restart would, without affecting the server.
public interface Reload {
    /// For tests without simulated disks.
    Reload NEVER = _ -> null;

    /// Returns null if the disk cannot be inspected now, for example during a change.
    @Nullable
    Recovered reload(ServerView server);
}
