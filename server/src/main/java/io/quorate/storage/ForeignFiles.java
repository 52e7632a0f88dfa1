package io.quorate.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/// Files that the server may read but not write, such as those that a start as root has left. ZooKeeper runs with
/// them, because it begins a new log at each start, and replaces its epoch files.
public final class ForeignFiles {
    /// A start deletes the files with this prefix.
    public static final String UNFINISHED_PREFIX = "unfinished-";

    /// Names the lock file that excludes the servers which cannot write the first one.
    public static final String SECOND_LOCK_SUFFIX = ".shared";

    private ForeignFiles() {}

    static boolean isReadOnly(Path file) {
        return !Files.isWritable(file) && Files.isReadable(file);
    }

    /// Replaces `file` with a copy that this process owns. The caller syncs the directory.
    static void takeOver(Path file) throws IOException {
        Path copy = file.resolveSibling(UNFINISHED_PREFIX + file.getFileName());
        try {
            // The copy gets the permissions of the original, so it is as private.
            Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
            if (!copy.toFile().setWritable(true)) {
                throw new AccessDeniedException(file.toString());
            }
            try (FileChannel channel = FileChannel.open(copy, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            Files.move(copy, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(copy);
        }
    }
}
