package io.quorate.runtime.configuration;

import io.quorate.model.ServerId;
import io.quorate.operation.MemoryLimit;
import io.quorate.operation.WriteSettings;
import io.quorate.replica.CleanerSettings;
import io.quorate.runtime.configuration.ServerConfig.Znodes;
import io.quorate.tree.TtlForms;

/// Reads the keys for TTL znodes, containers, quotas, the memory limit and extension operations.
final class ZnodesSection {
    /// The `ephemeralOwner` of a TTL znode starts with the byte 255. Session ids have the server id in that byte.
    private static final long MAX_ID_WITH_TTLS = 254;

    /// In the layout of ZooKeeper 3.5.3, every negative `ephemeralOwner` except the container marker is a TTL.
    private static final long MAX_ID_WITH_353_TTLS = 127;

    private static final long MIN_MEMORY_LIMIT_BYTES = 1 << 20;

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
                extended && emulated ? TtlForms.MARKED_OR_NEGATIVE : TtlForms.MARKED,
                memoryLimitBytes(values));
    }

    static long defaultMemoryLimitBytes() {
        return MemoryLimit.forHeap(Runtime.getRuntime().maxMemory()).bytes();
    }

    /// A small number was probably meant as megabytes, and would stop the writes of the whole ensemble.
    private static long memoryLimitBytes(ConfigValues values) throws InvalidConfigException {
        String key = "memoryLimitBytes";
        String value = values.property(key);
        if (value == null) {
            return defaultMemoryLimitBytes();
        }
        long bytes = value.matches("\\d{1,18}") ? Long.parseLong(value) : -1;
        if (bytes != 0 && bytes < MIN_MEMORY_LIMIT_BYTES) {
            throw InvalidConfigException.badValue(
                    key, value, "a number of bytes, at least " + MIN_MEMORY_LIMIT_BYTES + ", or 0 for no limit");
        }
        return bytes;
    }

    private static void checkId(ServerId self, String key, long maxId) throws InvalidConfigException {
        if (self.value() > maxId) {
            throw new InvalidConfigException(key + " is true, but the id of this server is " + self
                    + ": its session ids could be mistaken for TTLs; expected an id of at most " + maxId);
        }
    }
}
