package io.quorate.runtime.survivor;

import io.quorate.storage.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;

/// The copy of a member list that `quorate recover` keeps beside it. Its name ends in the recovery's epoch.
public final class FormerMembersFile {
    private FormerMembersFile() {}

    public static Path of(Path list, long epoch) {
        return Path.of(prefixOf(list) + epoch);
    }

    /// The path of each copy, without the epoch.
    public static String prefixOf(Path list) {
        return list + ".before-recovery-";
    }

    public static Optional<Path> latestOf(Disk disk, Path list) throws IOException {
        String prefix = Path.of(prefixOf(list)).toFile().getName();
        return disk.list(list.resolveSibling(".")).stream()
                .filter(name -> name.startsWith(prefix)
                        && name.substring(prefix.length()).matches("\\d+"))
                .max(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .map(list::resolveSibling);
    }
}
