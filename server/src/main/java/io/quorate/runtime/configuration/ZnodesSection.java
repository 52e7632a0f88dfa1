package io.quorate.runtime.configuration;

import io.quorate.model.ServerId;
import io.quorate.operation.WriteSettings;
import io.quorate.replica.CleanerSettings;
import io.quorate.runtime.configuration.ServerConfig.Znodes;
import io.quorate.tree.TtlForms;

/// Reads the keys for TTL znodes, containers, quotas and extension operations.
final class ZnodesSection {
    /// The `ephemeralOwner` of a TTL znode starts with the byte 255. Session ids have the server id in that byte.
    private static final long MAX_ID_WITH_TTLS = 254;

    /// In the layout of ZooKeeper 3.5.3, every negative `ephemeralOwner` except the container marker is a TTL.
    private static final long MAX_ID_WITH_353_TTLS = 127;

    private ZnodesSection() {}

    static Znodes read(ConfigValues values, ServerId self) throws InvalidConfigException {
        CleanerSettings defaults = CleanerSettings.DEFAULT;
        boolean extended = values.propertyFlag("extendedTypesEnabled", false);
        boolean emulated = values.propertyFlag("emulate353TTLNodes", false);
        if (extended) {
            checkId(self, "extendedTypesEnabled", MAX_ID_WITH_TTLS);
        }
        if (extended && emulated) {
            checkId(self, "emulate353TTLNodes", MAX_ID_WITH_353_TTLS);
        } else if (emulated) {
            values.warn("emulate353TTLNodes=true has no effect without extendedTypesEnabled=true.");
        }
        return new Znodes(
                new WriteSettings(
                        extended,
                        values.propertyFlag("enforceQuota", false),
                        values.flag("extensionOperations", false),
                        StorageSection.digests(values)),
                new CleanerSettings(
                        values.propertyNumber(
                                "znode.container.checkIntervalMs",
                                defaults.checkIntervalMillis(),
                                1,
                                "milliseconds, at least 1"),
                        values.propertyNumber(
                                "znode.container.maxPerMinute",
                                defaults.maxPerMinute(),
                                1,
                                "a number of znodes, at least 1"),
                        Math.max(
                                0,
                                values.propertyLong(
                                        "znode.container.maxNeverUsedIntervalMs",
                                        defaults.maxNeverUsedMillis(),
                                        Long.MIN_VALUE,
                                        "milliseconds, or 0 for no limit"))),
                extended && emulated ? TtlForms.MARKED_OR_NEGATIVE : TtlForms.MARKED);
    }

    private static void checkId(ServerId self, String key, long maxId) throws InvalidConfigException {
        if (self.value() > maxId) {
            throw new InvalidConfigException(key + " is true, but the id of this server is " + self
                    + ": its session ids could be mistaken for TTLs; expected an id of at most " + maxId);
        }
    }
}
