package io.quorate.runtime.configuration;

import io.quorate.protocol.snapshot.SnapshotEncoder.Sections;
import io.quorate.replica.SnapshotLimits;
import io.quorate.runtime.configuration.ServerConfig.Storage;
import io.quorate.storage.snapshot.SnapshotForm;
import java.time.Duration;
import java.util.Locale;

/// Reads the keys of the txn log and of snapshots.
record StorageSection(ConfigValues values, int maxFrameBytes) {
    private static final int MIN_RETAINED_SNAPSHOTS = 3;
    private static final int MIN_EXTRA_BYTES = 1024;
    private static final int MAX_PLAUSIBLE_PREALLOCATION_KIB = 4 << 20;

    /// Records of this size can always be read: the limits may have been higher when the log was written.
    private static final int MIN_RECORD_BYTES = 2 * 1_048_575;

    private static final int MAX_RECORD_BYTES = Integer.MAX_VALUE - (16 << 20);

    /// Whether this server computes and stores the digest of its tree.
    static boolean digests(ConfigValues values) throws InvalidConfigException {
        return values.flag("digest.enabled");
    }

    Storage read() throws InvalidConfigException {
        int retained = values.number("autopurge.snapRetainCount");
        if (retained < MIN_RETAINED_SNAPSHOTS) {
            values.warn("autopurge.snapRetainCount=" + retained + " is less than 3; 3 snapshots are kept.");
        }
        boolean sync = values.flag("forceSync");
        if (!sync) {
            values.warn("forceSync=no: acknowledged writes may be lost in a power failure.");
        }
        checkCloseSessionTxn();
        return new Storage(
                new SnapshotLimits(values.number("snapCount"), values.number("snapSizeLimitInKb") * 1024L),
                snapshotForm(),
                preallocationBytes(),
                values.number("txnLogSizeLimitInKb") * 1024L,
                sync,
                values.flag("db.autocreate"),
                values.flag("snapshot.trust.empty"),
                values.number("commitLogCount"),
                Math.max(MIN_RECORD_BYTES, maxTxnBytes()),
                maxTxnBytes(),
                values.number("fsync.warningthresholdms"),
                Math.max(MIN_RETAINED_SNAPSHOTS, retained),
                purgeInterval(),
                DiskGuards.read(values));
    }

    private long preallocationBytes() throws InvalidConfigException {
        String key = "preAllocSize";
        int kib = values.number(key);
        if (kib > MAX_PLAUSIBLE_PREALLOCATION_KIB) {
            values.warn(key + "=" + kib + " means " + (kib >> 20)
                    + " GiB per log file: the unit is KiB, and the default is 65536.");
        }
        return kib * 1024L;
    }

    private SnapshotForm snapshotForm() throws InvalidConfigException {
        String key = "snapshot.compression.method";
        String method = values.text(key);
        SnapshotForm.Compression compression = switch (method.toLowerCase(Locale.ROOT)) {
            case "" -> SnapshotForm.Compression.NONE;
            case "gz" -> SnapshotForm.Compression.GZIP;
            case "snappy" -> SnapshotForm.Compression.SNAPPY;
            default -> {
                values.warn(ConfigValues.invalidValue(key, method) + ". Snapshots are not compressed.");
                yield SnapshotForm.Compression.NONE;
            }
        };
        boolean lastZxid = values.flag("serializeLastProcessedZxid.enabled");
        return new SnapshotForm(compression, new Sections(digests(values), lastZxid));
    }

    /// Servers with different values of this key cannot read each other's closeSession txns.
    private void checkCloseSessionTxn() throws InvalidConfigException {
        if (!values.flag("closeSessionTxn.enabled")) {
            throw new InvalidConfigException("closeSessionTxn.enabled=false cannot be used: this server always lists"
                    + " the ephemeral znodes in a closeSession txn, and all servers of an ensemble must use the same"
                    + " format; remove the key on all servers first");
        }
    }

    /// The largest txn that any server with these settings can read, including ZooKeeper. A larger txn would
    /// stop all such servers. A txn can be larger than its request.
    private int maxTxnBytes() throws InvalidConfigException {
        long extra = values.longNumber("jute.maxbuffer.extrasize", maxFrameBytes);
        return (int) Math.min(maxFrameBytes + Math.max(MIN_EXTRA_BYTES, extra), MAX_RECORD_BYTES);
    }

    /// The value is in hours, unless it ends with a unit: ms, s, m, h or d.
    private Duration purgeInterval() throws InvalidConfigException {
        String key = "autopurge.purgeInterval";
        String text = values.text(key);
        if (text.matches("-\\d{1,9}")) {
            return Duration.ZERO;
        }
        int digits = (int) text.chars().takeWhile(Character::isDigit).count();
        try {
            long amount = Long.parseLong(text.substring(0, digits));
            Duration interval = switch (text.substring(digits).trim().toLowerCase(Locale.ROOT)) {
                case "", "h" -> Duration.ofHours(amount);
                case "ms" -> Duration.ofMillis(amount);
                case "s" -> Duration.ofSeconds(amount);
                case "m" -> Duration.ofMinutes(amount);
                case "d" -> Duration.ofDays(amount);
                default -> null;
            };
            // The scheduler takes milliseconds, so the interval must not overflow in that unit.
            if (interval != null && interval.toMillis() >= 0) {
                new UnitCheck(values).check(key, interval);
                return interval;
            }
        } catch (NumberFormatException | ArithmeticException e) {
            // Reported below.
        }
        throw InvalidConfigException.badValue(key, text);
    }
}
