package io.quorate.doctor.checks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;

/// Owners and permissions of files, on systems that have them.
final class FileOwners {
    private FileOwners() {}

    /// The name of the owner; empty if the system has none, or the file is gone.
    static String owner(Path path) {
        try {
            return Files.getOwner(path).getName();
        } catch (IOException | UnsupportedOperationException ignored) {
            return "";
        }
    }

    static Set<PosixFilePermission> permissions(Path path) {
        try {
            return Files.getPosixFilePermissions(path);
        } catch (IOException | UnsupportedOperationException ignored) {
            return Set.of();
        }
    }

    static boolean othersMayRead(Path path) {
        return permissions(path).contains(PosixFilePermission.OTHERS_READ);
    }

    static boolean othersMayWrite(Path path) {
        return permissions(path).contains(PosixFilePermission.OTHERS_WRITE);
    }
}
