package io.quorate.runtime.peers;

import io.quorate.replica.TxnLimits;
import io.quorate.runtime.configuration.ServerConfig;
import java.util.Properties;

/// Computes the txn size limits of this server, and the assumed limit of ZooKeeper peers, which do not report theirs.
public final class TxnSizeLimits {
    private static final String KEY = "jute.maxbuffer";
    private static final int DEFAULT_FRAME_BYTES = 1_048_575;
    private static final int MIN_EXTRA_BYTES = 1024;

    private TxnSizeLimits() {}

    public static TxnLimits of(ServerConfig config, Properties system) {
        ServerConfig.Storage storage = config.storage();
        return new TxnLimits(
                storage.maxTxnBytes(),
                storage.maxRecordBytes(),
                ofZooKeeper(storage.maxTxnBytes(), config.clients().maxFrameBytes(), system));
    }

    /// Returns the limit of a ZooKeeper with this server's settings. ZooKeeper reads `jute.maxbuffer` only as a JVM
    /// option, but `jute.maxbuffer.extrasize` also from the file. The extra size defaults to `jute.maxbuffer`.
    private static int ofZooKeeper(int txnBytes, int frameBytes, Properties system) {
        int frame = frameBytesFromJvmOption(system);
        int extra = txnBytes - frameBytes;
        boolean isDefault = extra == Math.max(MIN_EXTRA_BYTES, frameBytes);
        return (int) Math.min((long) frame + (isDefault ? Math.max(MIN_EXTRA_BYTES, frame) : extra), Integer.MAX_VALUE);
    }

    /// As in ZooKeeper, a value that is not a number is ignored.
    private static int frameBytesFromJvmOption(Properties system) {
        try {
            String option = system.getProperty(KEY);
            return option == null ? DEFAULT_FRAME_BYTES : Integer.decode(option.trim());
        } catch (NumberFormatException ignored) {
            return DEFAULT_FRAME_BYTES;
        }
    }
}
