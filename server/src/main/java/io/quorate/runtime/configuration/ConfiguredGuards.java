package io.quorate.runtime.configuration;

import io.quorate.replica.GuardSettings;
import java.util.List;

/// Combines the keys for healing and for the memory limit with the heap of this JVM.
public final class ConfiguredGuards {
    private ConfiguredGuards() {}

    public static GuardSettings of(ServerConfig config) {
        DiskGuards guards = config.storage().guards();
        ServerConfig.Membership membership = config.membership();
        // The only voter has no other to wait for.
        boolean isAlone =
                membership.standalone() || membership.ensemble().voterIds().equals(List.of(membership.self()));
        return new GuardSettings(
                guards.healsFromPeers(),
                config.znodes().memoryLimitBytes(),
                ZnodesSection.defaultMemoryLimitBytes(),
                guards.needsAllVotersFirst() && !isAlone);
    }
}
