package io.quorate.admin.conditions;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/// The space on the file system of `dataDir` or `dataLogDir`, as last measured.
///
/// @param freeBytes what this process may still write
/// @param lowBelowBytes with less free space, the disk needs attention; depends on its size and on the size of the tree
public record DiskSpace(Path directory, long freeBytes, long totalBytes, long lowBelowBytes) {
    public boolean isLow() {
        return freeBytes < lowBelowBytes;
    }

    /// A low disk needs a tenth more to recover, so that each snapshot does not end and begin the condition.
    DiskSpace after(@Nullable DiskSpace before) {
        boolean wasLow = before != null && before.isLow();
        return wasLow ? new DiskSpace(directory, freeBytes, totalBytes, lowBelowBytes + lowBelowBytes / 10) : this;
    }
}
