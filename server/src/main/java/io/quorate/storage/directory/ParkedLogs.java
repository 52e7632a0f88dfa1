package io.quorate.storage.directory;

import io.quorate.model.Zxid;
import io.quorate.protocol.snapshot.SnapshotSource;
import io.quorate.storage.Disk;
import io.quorate.storage.log.LogFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/// Hides the log files of a stopped server from ZooKeeper, which refuses to start if it has a `dataLogDir` and finds
/// logs in `dataDir`. A snapshot covers them first. {@link LogFile#in} lists them under either name, so a crash between
/// two renames is harmless.
public record ParkedLogs(DataDirectory data) {
    /// Stops the log.
    ///
    /// @return false if nothing was done, as the log does not end at the committed state
    public boolean park(SnapshotSource committed) throws IOException {
        if (!data.isWhole() || data.log().hasFailed()) {
            return false;
        }
        data.log().stop();
        Disk disk = data.disk();
        List<LogFile> logs = LogFile.in(disk, data.logDirectory());
        Zxid end = data.log().durable();
        if (!logs.isEmpty() && !(committed.zxid().equals(end) && data.writeSnapshot(committed))) {
            return false;
        }
        for (LogFile log : logs) {
            disk.rename(
                    log.path(),
                    log.path().resolveSibling(LogFile.PARKED + log.path().getFileName()));
        }
        disk.syncDirectory(data.logDirectory());
        return true;
    }

    void restore() throws IOException {
        for (LogFile log : LogFile.in(data.disk(), data.logDirectory()).reversed()) {
            if (log.isParked()) {
                Path usual = LogFile.named(data.logDirectory(), log.first()).path();
                data.disk().rename(log.path(), usual);
            }
        }
    }
}
