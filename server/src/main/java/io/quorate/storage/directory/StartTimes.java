package io.quorate.storage.directory;

import io.quorate.storage.StorageFailure;
import io.quorate.storage.StorageFailure.Kind;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives each start of a server a time later than all earlier starts, even if the clock is set back. Session
/// ids are derived from that time, and must never repeat.
///
/// The history cannot guarantee this, because it no longer contains most closed sessions. So the time is stored
/// in its own file, which ZooKeeper ignores.
public record StartTimes(NumberFile file) {
    private static final Logger LOG = LoggerFactory.getLogger(StartTimes.class);

    public static final String NAME = "startTime";

    /// The minimum interval between two start times. Each millisecond of it allows 65,536 session ids.
    private static final long MIN_INTERVAL_MILLIS = TimeUnit.SECONDS.toMillis(10);

    /// Records this start on disk, durably, and returns its time.
    ///
    /// @param wallMillis the current wall-clock time
    long recordStart(long wallMillis) {
        try {
            OptionalLong previousStart = previousStart();
            // The jitter tells apart two starts on copies of one file, as after a rollback of the disk.
            long intervalMillis = MIN_INTERVAL_MILLIS + Math.floorMod(wallMillis, MIN_INTERVAL_MILLIS);
            long startMillis = previousStart.isEmpty()
                    ? wallMillis
                    : Math.max(wallMillis, previousStart.getAsLong() + intervalMillis);
            file.write(startMillis);
            return startMillis;
        } catch (IOException cause) {
            throw new StorageFailure(Kind.DIRECTORY, "cannot write the time of this start to " + file, cause);
        }
    }

    /// The previous start time. If the file is damaged, the clock is used instead, which is almost always right.
    private OptionalLong previousStart() throws IOException {
        file.deleteUnfinished();
        try {
            return file.read();
        } catch (StorageFailure damaged) {
            LOG.warn("{}; using the system clock instead", damaged.getMessage());
        } catch (IOException failure) {
            if (!Diagnosis.isReadError(failure)) {
                throw failure;
            }
            LOG.warn("Cannot read {}: {}; using the system clock instead", file, failure.getMessage());
        }
        return OptionalLong.empty();
    }
}
