package io.quorate.runtime.configuration;

import io.quorate.replica.GuardSettings;

/// Combines the keys for healing and for the memory limit with the heap of this JVM.
public final class ConfiguredGuards {
    private ConfiguredGuards() {}

    public static GuardSettings of(ServerConfig config) {
        return new GuardSettings(
                config.storage().guards().healsFromPeers(),
                config.znodes().memoryLimitBytes(),
                ZnodesSection.defaultMemoryLimitBytes());
    }
}
