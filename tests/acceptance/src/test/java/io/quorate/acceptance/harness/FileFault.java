package io.quorate.acceptance.harness;

import io.quorate.acceptance.harness.DataFiles.LogRecord;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// One kind of damage in one kind of file.
public record FileFault(Harm harm, Target target) {
    public static final FileFault EMPTY_DIRECTORY = new FileFault(Harm.MISSING_FILE, Target.ALL_FILES);

    /// What a failing disk does to a file. The file is changed in place, so its server may be running.
    public enum Harm {
        FLIPPED_BIT,
        TRUNCATION,
        ZEROED_BLOCK,
        MISSING_FILE;

        private static final int BLOCK_BYTES = 512;

        /// Damages the middle of the file's content.
        private void applyTo(Path path) throws IOException {
            if (this == MISSING_FILE) {
                Files.delete(path);
                return;
            }
            long middle = middleOf(path);
            try (var file = new RandomAccessFile(path.toFile(), "rw")) {
                file.seek(middle);
                if (this == FLIPPED_BIT) {
                    int old = file.read();
                    file.seek(middle);
                    file.write(old ^ 0x04);
                } else if (this == ZEROED_BLOCK) {
                    file.write(new byte[(int) Math.min(BLOCK_BYTES, file.length() - middle)]);
                } else {
                    file.setLength(middle);
                }
            }
        }

        /// A log file ends with preallocated zeros.
        private static long middleOf(Path file) throws IOException {
            if (!file.getFileName().toString().startsWith("log.")) {
                return Files.size(file) / 2;
            }
            List<LogRecord> records = DataFiles.records(file);
            return (long) records.get(records.size() / 2).entry() + Long.BYTES;
        }
    }

    /// Finds a file, given `dataDir` and `dataLogDir`.
    public enum Target {
        NEWEST_LOG((_, log) -> log.logs().getLast()),
        /// The one before the newest.
        OLDER_LOG((_, log) -> log.logs().reversed().get(1)),
        NEWEST_SNAPSHOT((data, _) -> data.snapshots().getLast()),
        ACCEPTED_EPOCH((data, _) -> data.acceptedEpoch()),
        CURRENT_EPOCH((data, _) -> data.currentEpoch()),
        ROSTER((data, _) -> data.versionTwo().resolve("roster")),
        TXN_LIMITS((data, _) -> data.versionTwo().resolve("readers")),
        HISTORY_END((data, _) -> data.versionTwo().resolve("historyEnd")),
        START_TIME((data, _) -> data.versionTwo().resolve("startTime")),
        ALL_FILES((data, _) -> data.versionTwo()),
        /// The same as `ALL_FILES` unless there is a `dataLogDir`.
        ALL_LOGS((_, log) -> log.versionTwo());

        @SuppressWarnings("ImmutableEnumChecker") // a lambda without state
        private final BiFunction<DataFiles, DataFiles, Path> finder;

        Target(BiFunction<DataFiles, DataFiles, Path> finder) {
            this.finder = finder;
        }

        private boolean isDirectory() {
            return this == ALL_FILES || this == ALL_LOGS;
        }
    }

    public static List<FileFault> all() {
        var all = new ArrayList<>(List.of(EMPTY_DIRECTORY));
        for (Target target : Target.values()) {
            for (Harm harm : target.isDirectory() ? new Harm[0] : Harm.values()) {
                all.add(new FileFault(harm, target));
            }
        }
        return all;
    }

    /// Returns the damaged file or directory.
    public Path applyTo(DataFiles data, DataFiles log) throws IOException {
        Path file = target.finder.apply(data, log);
        if (target.isDirectory()) {
            try (Stream<Path> content = Files.list(file)) {
                for (Path each : content.toList()) {
                    Files.deleteIfExists(each);
                }
            }
        } else {
            harm.applyTo(file);
        }
        return file;
    }

    @Override
    public String toString() {
        return harm + " in " + target;
    }
}
