package io.quorate.runtime.monitoring;

import io.quorate.admin.ServerStats.LastSnapshot;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.storage.RealDisk;
import io.quorate.storage.inspection.Inspection;
import io.quorate.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Reports the size of the data files and the free disk space. Each call accesses the disk.
record DiskUsage(ServerConfig.Directories directories, int maxRecordBytes) {
    @Nullable
    LastSnapshot lastSnapshot() {
        try {
            Inspection inspection = new Inspection(new RealDisk(), maxRecordBytes);
            SnapshotFile newest =
                    inspection.newestSnapshot(directories.snapshots()).orElse(null);
            return newest == null
                    ? null
                    : new LastSnapshot(
                            newest.zxid(),
                            Files.getLastModifiedTime(newest.path()).to(TimeUnit.SECONDS));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot look for snapshots", e);
        }
    }

    long freeLogBytes() {
        // `Files.getFileStore` searches the mount table, and fails in some containers.
        return directories.logs().toFile().getUsableSpace();
    }

    long snapshotBytes() {
        return sizeBytes(directories.snapshots(), "snapshot.");
    }

    long logBytes() {
        return sizeBytes(directories.logs(), "log.");
    }

    private static long sizeBytes(Path directory, String prefix) {
        long sum = 0;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(
                directory, file -> file.getFileName().toString().startsWith(prefix))) {
            for (Path file : files) {
                // The length is 0 if the file has just been purged.
                sum += file.toFile().length();
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot list " + directory, e);
        }
        return sum;
    }
}
