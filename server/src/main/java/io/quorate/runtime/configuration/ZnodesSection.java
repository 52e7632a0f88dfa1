package io.quorate.runtime.configuration;

import io.quorate.model.ServerId;
import io.quorate.operation.MemoryLimit;
import io.quorate.operation.WriteSettings;
import io.quorate.replica.CleanerSettings;
import io.quorate.replica.CleanerSettings.Backlog;
import io.quorate.runtime.configuration.ServerConfig.Znodes;
import io.quorate.tree.TtlForms;

/// Reads the keys for TTL znodes, containers, quotas, the memory limit and extension operations.
final class ZnodesSection {
    /// The `ephemeralOwner` of a TTL znode starts with the byte 255. Session ids have the server id in that byte.
    private static final long MAX_ID_WITH_TTLS = 254;

    /// In the layout of ZooKeeper 3.5.3, every negative `ephemeralOwner` except the container marker is a TTL.
    private static final long MAX_ID_WITH_353_TTLS = 127;

    private static final long MIN_MEMORY_LIMIT_BYTES = 1 << 20;

    private static final String CHECK_INTERVAL = "znode.container.checkIntervalMs";
    private static final String MAX_PER_MINUTE = "znode.container.maxPerMinute";

    private ZnodesSection() {}

    static Znodes read(ConfigValues values, ServerId self) throws InvalidConfigException {
        boolean extended = values.flag("extendedTypesEnabled");
        boolean emulated = values.flag("emulate353TTLNodes");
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
                        values.flag("enforceQuota"),
                        values.flag("extensionOperations"),
                        StorageSection.digests(values)),
                cleaner(values),
                extended && emulated ? TtlForms.MARKED_OR_NEGATIVE : TtlForms.MARKED,
                memoryLimitBytes(values));
    }

    private static CleanerSettings cleaner(ConfigValues values) throws InvalidConfigException {
        int intervalMillis = values.number(CHECK_INTERVAL);
        int perMinute = values.number(MAX_PER_MINUTE);
        long neverUsedMillis = values.longNumber("znode.container.maxNeverUsedIntervalMs");
        Backlog backlog =
                isSet(values, CHECK_INTERVAL) ? Backlog.DEFAULT.withIntervalMillis(intervalMillis) : Backlog.DEFAULT;
        return new CleanerSettings(
                intervalMillis, perMinute, neverUsedMillis, isSet(values, MAX_PER_MINUTE) ? null : backlog);
    }

    private static boolean isSet(ConfigValues values, String key) {
        return values.value(key) != null && ConfigValues.inRange(values.text(key), 1, Integer.MAX_VALUE) != null;
    }

    static long defaultMemoryLimitBytes() {
        return MemoryLimit.forHeap(Runtime.getRuntime().maxMemory()).bytes();
    }

    /// A small number was probably meant as megabytes, and would stop the writes of the whole ensemble.
    private static long memoryLimitBytes(ConfigValues values) throws InvalidConfigException {
        String key = "memoryLimitBytes";
        String value = values.value(key);
        if (value == null) {
            return defaultMemoryLimitBytes();
        }
        long bytes = value.matches("\\d{1,18}") ? Long.parseLong(value) : -1;
        if (bytes != 0 && bytes < MIN_MEMORY_LIMIT_BYTES) {
            throw InvalidConfigException.badValue(key, value);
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
