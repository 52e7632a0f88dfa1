package io.quorate.runtime.disk;

import io.quorate.runtime.configuration.ServerConfig;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.ToLongFunction;

/// Measures the file systems of `dataDir` and `dataLogDir`. Thread-safe.
interface SpaceGauge {
    record Volume(long freeBytes, SpaceLevels levels) {
        /// A file system that reports no size, as some network file systems do, is never short of space.
        boolean isBelow(ToLongFunction<SpaceLevels> level) {
            return levels.totalBytes() > 0 && freeBytes < level.applyAsLong(levels);
        }
    }

    record Reading(Volume data, Volume log) {
        boolean isBelow(ToLongFunction<SpaceLevels> level) {
            return data.isBelow(level) || log.isBelow(level);
        }
    }

    /// @param snapshotBytes the expected size of the next snapshot
    Reading read(long snapshotBytes);

    /// `Files.getFileStore` is not used: it searches the mount table, and fails in some containers.
    static SpaceGauge of(ServerConfig config) {
        Path data = config.directories().snapshots();
        Path log = config.directories().logs();
        long preallocationBytes = config.storage().preallocationBytes();
        boolean isShared = areOnOneFileSystem(data, log);
        return snapshotBytes -> {
            if (isShared) {
                Volume both = measure(data, snapshotBytes, preallocationBytes);
                return new Reading(both, both);
            }
            return new Reading(measure(data, snapshotBytes, 0), measure(log, 0, preallocationBytes));
        };
    }

    private static boolean areOnOneFileSystem(Path one, Path other) {
        try {
            return Objects.equals(Files.getAttribute(one, "unix:dev"), Files.getAttribute(other, "unix:dev"));
        } catch (IOException | UnsupportedOperationException e) {
            return one.equals(other);
        }
    }

    private static Volume measure(Path directory, long snapshotBytes, long preallocationBytes) {
        File file = directory.toFile();
        // A failure yields 0. The size is asked last, so that a directory that has just vanished does not look full.
        long freeBytes = file.getUsableSpace();
        return new Volume(freeBytes, SpaceLevels.of(file.getTotalSpace(), snapshotBytes, preallocationBytes));
    }
}
