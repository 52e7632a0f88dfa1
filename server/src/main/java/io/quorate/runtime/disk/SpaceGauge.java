package io.quorate.runtime.disk;

import io.quorate.runtime.configuration.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.ToLongFunction;

/// Measures the file systems of `dataDir` and `dataLogDir`. Thread-safe.
record SpaceGauge(Path data, Path log, boolean isShared, long preallocationBytes) {

    record Reading(Volume data, Volume log) {
        boolean isBelow(ToLongFunction<Volume> level) {
            return data.isBelow(level) || log.isBelow(level);
        }
    }

    static SpaceGauge of(ServerConfig config) {
        Path data = config.directories().snapshots();
        Path log = config.directories().logs();
        return new SpaceGauge(
                data, log, areOnOneFileSystem(data, log), config.storage().preallocationBytes());
    }

    /// @param snapshotBytes the expected size of the next snapshot
    Reading read(long snapshotBytes) {
        if (isShared) {
            Volume both = Volume.measure(data, snapshotBytes, preallocationBytes);
            return new Reading(both, both);
        }
        return new Reading(Volume.measure(data, snapshotBytes, 0), Volume.measure(log, 0, preallocationBytes));
    }

    private static boolean areOnOneFileSystem(Path one, Path other) {
        try {
            return Objects.equals(Files.getAttribute(one, "unix:dev"), Files.getAttribute(other, "unix:dev"));
        } catch (IOException | UnsupportedOperationException e) {
            return one.equals(other);
        }
    }
}
