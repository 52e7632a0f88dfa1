package io.quorate.runtime.http;

import io.quorate.admin.Fields;
import io.quorate.metrics.Measurements;
import io.quorate.metrics.Metric;
import io.quorate.model.Zxid;
import io.quorate.operation.MemoryLimit;
import io.quorate.protocol.MalformedException;
import io.quorate.replica.Effect;
import io.quorate.replica.roles.leader.Restoration;
import io.quorate.runtime.configuration.ConfiguredGuards;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.disk.SnapshotThread;
import io.quorate.runtime.monitoring.LiveServerStats;
import io.quorate.runtime.survivor.RecoveryEpochs;
import io.quorate.storage.snapshot.SnapshotExport;
import io.quorate.storage.snapshot.SnapshotFile;
import io.quorate.transport.web.WebRequest;
import io.quorate.transport.web.WebResponse;
import io.quorate.tree.BoundedTreeBuilder;
import io.quorate.tree.Tree;
import java.io.IOException;
import java.io.InputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// ZooKeeper's HTTP commands `snapshot`, which downloads a snapshot, and `restore`, which replaces the whole
/// state with an uploaded one.
///
/// Transfers do not block the server: a download is read from a file, and an upload is built into a separate tree.
public final class SnapshotEndpoints {
    private static final Logger LOG = LoggerFactory.getLogger("io.quorate.Snapshot");

    /// Disk space to leave free for the log, which keeps growing.
    private static final long RESERVE_BYTES = 64L << 20;

    private final ServerConfig config;
    private final LiveServerStats stats;
    private final Supplier<ServerConfig.SnapshotCommands> allowed;
    private final SnapshotThread snapshots;
    private final SnapshotRestorer restorer;
    private final EnsembleRestore ensemble;
    private final Measurements measurements;
    private final Runnable onDownloaded;
    private final CommandRateLimit snapshotRateLimit;
    private final CommandRateLimit restoreRateLimit;

    public SnapshotEndpoints(
            ServerConfig config, LiveServerStats stats, SnapshotThread snapshots, SnapshotRestorer restorer) {
        this.config = config;
        this.stats = stats;
        this.allowed = () -> stats.config().admin().snapshots();
        this.snapshots = snapshots;
        this.restorer = restorer;
        this.ensemble = new EnsembleRestore(config.membership().self(), stats, restorer);
        this.measurements = stats.measurements();
        this.onDownloaded = stats::onBackupTaken;
        this.snapshotRateLimit = new CommandRateLimit(config.admin().snapshots().interval());
        this.restoreRateLimit = new CommandRateLimit(config.admin().snapshots().interval());
    }

    void awaitLeader() {
        if (!config.membership().standalone()) {
            ensemble.awaitLeader();
        }
    }

    private void checkSettings(boolean enabled, String key) throws CommandRejectedException {
        if (!enabled) {
            throw new CommandRejectedException(503, "This command is disabled by " + key + "=false.");
        }
        if (!config.storage().snapshotForm().sections().lastZxid()) {
            throw new CommandRejectedException(500, "This command requires serializeLastProcessedZxid.enabled=true.");
        }
    }

    /// Rejects a snapshot that would fill the disk, because a full disk stops the server.
    private void checkFreeSpace(Tree tree) throws CommandRejectedException {
        long needed = tree.approximateSnapshotBytes();
        long free = config.directories().snapshots().toFile().getUsableSpace();
        if (free < needed + RESERVE_BYTES) {
            throw new CommandRejectedException(
                    500,
                    "The snapshot needs about %d bytes in %s, but only %d are free."
                            .formatted(needed, config.directories().snapshots(), free));
        }
    }

    private void checkRateLimit(CommandRateLimit rateLimit, Metric rejections) throws CommandRejectedException {
        if (!rateLimit.tryAcquire(System.nanoTime())) {
            measurements.count(rejections);
            throw new CommandRejectedException(
                    429,
                    "This command is allowed once every %d ms (admin.rateLimiterIntervalInMS)."
                            .formatted(config.admin().snapshots().interval().toMillis()));
        }
    }

    // ---- snapshot

    WebResponse snapshot(WebRequest request, Tree tree) throws CommandRejectedException, InterruptedException {
        checkSettings(allowed.get().mayTake(), "admin.snapshot.enabled");
        checkRateLimit(snapshotRateLimit, Metric.SNAPSHOT_RATE_LIMITED_COUNT);
        checkFreeSpace(tree);
        SnapshotExport export;
        try {
            export = snapshots.export(tree);
        } catch (IOException e) {
            measurements.count(Metric.SNAPSHOT_ERROR_COUNT);
            LOG.warn("Could not write the snapshot that an operator requested", e);
            throw new CommandRejectedException(500, "The snapshot could not be written: " + e.getMessage());
        }
        Map<String, String> headers = new HashMap<>();
        headers.put("last_zxid", tree.zxid().toString());
        headers.put("snapshot_size", Long.toString(export.sizeBytes()));
        if (request.parameters().getOrDefault("streaming", "true").equalsIgnoreCase("true")) {
            headers.put("content-disposition", "attachment; filename=\"" + export.name() + "\"");
            return new WebResponse(200, "application/octet-stream", headers, out -> {
                try (InputStream content = export.content()) {
                    content.transferTo(out);
                }
                onDownloaded.run();
            });
        }
        close(export);
        return ProtectedCommand.SNAPSHOT.succeeded(new Fields(), headers);
    }

    private static void close(SnapshotExport export) {
        try {
            export.content().close();
        } catch (IOException e) {
            LOG.debug("Cannot close {} after reading it", export.name(), e);
        }
    }

    // ---- restore

    WebResponse restore(WebRequest request) throws CommandRejectedException, InterruptedException {
        checkSettings(allowed.get().mayRestore(), "admin.restore.enabled");
        boolean forced = request.parameters().getOrDefault("force", "false").equalsIgnoreCase("true");
        checkRateLimit(restoreRateLimit, Metric.RESTORE_RATE_LIMITED_COUNT);
        long began = System.nanoTime();
        try {
            Upload upload = read(request.body(), forced);
            checkEpoch(upload.snapshot());
            checkFreeSpace(upload.snapshot());
            Effect.Restored restored = restore(upload);
            if (restored == null || !restored.failure().isEmpty()) {
                throw new CommandRejectedException(
                        500,
                        restored == null
                                ? "The snapshot is on this server's disk, but no leader has been elected since."
                                : "The snapshot was not restored: " + restored.failure() + ".");
            }
            measurements.recordDuration(Metric.RESTORE_TIME, System.nanoTime() - began);
            boolean changed = !restored.equals(EnsembleRestore.UNCHANGED);
            Zxid zxid = changed ? restored.zxid() : stats.appliedTree().zxid();
            return ProtectedCommand.RESTORE.succeeded(
                    new Fields().with("last_zxid", zxid.value()).with("restored", changed), Map.of());
        } catch (CommandRejectedException e) {
            measurements.count(Metric.RESTORE_ERROR_COUNT);
            if (e.status() == 409) {
                // The operator is told how to send the request again.
                restoreRateLimit.release();
            }
            throw e;
        }
    }

    private Effect.@Nullable Restored restore(Upload upload) throws CommandRejectedException, InterruptedException {
        if (!config.membership().standalone()) {
            return ensemble.restore(upload);
        }
        Tree current = stats.tree();
        if (current == null) {
            throw new CommandRejectedException(503, HttpCommands.NOT_SERVING);
        }
        return upload.isRepeat(current) ? EnsembleRestore.UNCHANGED : restorer.restore(upload.snapshot());
    }

    private void checkEpoch(Tree uploaded) throws CommandRejectedException {
        long epoch = config.membership().standalone()
                ? 0
                : Restoration.newestIn(uploaded).epoch();
        if (epoch > RecoveryEpochs.MAX) {
            throw new CommandRejectedException(
                    500,
                    "The snapshot has zxids of epoch " + epoch + ", which leaves too few epochs for an ensemble, so"
                            + " nothing was changed. Copy its znodes with the shell's export and import.");
        }
    }

    private static CommandRejectedException tooLarge(long bothBytes) {
        return new CommandRejectedException(
                500,
                ("The heap of this server cannot hold the snapshot beside the current tree, so nothing was changed."
                                + " Restart the server with ZK_SERVER_HEAP=%d, or delete znodes first.")
                        .formatted(Math.ceilDiv(new MemoryLimit(bothBytes).heapBytes(), 1 << 20)));
    }

    private Upload read(InputStream body, boolean forced) throws CommandRejectedException {
        long ownBytes = stats.appliedTree().memoryBytes();
        MemoryLimit heap = ConfiguredGuards.of(stats.config()).heapLimit();
        var builder = new BoundedTreeBuilder(
                config.znodes().ttlForms(), Math.max(heap.capacityBytes() - ownBytes, heap.spareBytes(ownBytes)));
        try {
            MessageDigest checksum = MessageDigest.getInstance("SHA-256");
            Zxid zxid = SnapshotFile.read(
                    new DigestInputStream(body, checksum), config.storage().maxRecordBytes(), builder);
            Tree tree = builder.build(zxid);
            if (tree == null) {
                throw tooLarge(ownBytes + builder.treeBytes());
            }
            RestoreMarker marker = new RestoreMarker(
                    HexFormat.of().formatHex(checksum.digest()),
                    config.membership().self(),
                    System.currentTimeMillis());
            return new Upload(marker.addTo(tree), marker, forced);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        } catch (IOException | MalformedException e) {
            throw new CommandRejectedException(
                    500,
                    "The request body is not a complete snapshot, so nothing was changed: " + e.getMessage() + ".");
        }
    }
}
