package io.quorate.acceptance.healing;

import io.quorate.acceptance.harness.DataFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// One kind of damage in one kind of file.
record Fault(Harm harm, Target target) {
    static final Fault EMPTY_DIRECTORY = new Fault(Harm.MISSING_FILE, Target.ALL_FILES);

    /// Finds a file, given `dataDir` and `dataLogDir`.
    enum Target {
        NEWEST_LOG((_, log) -> log.logs().getLast()),
        /// It has txns after the only snapshot.
        OLDER_LOG((_, log) -> log.logs().reversed().get(1)),
        ONLY_SNAPSHOT((data, _) -> data.snapshots().getLast()),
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

    static List<Fault> all() {
        var all = new ArrayList<>(List.of(EMPTY_DIRECTORY));
        for (Target target : Target.values()) {
            for (Harm harm : target.isDirectory() ? new Harm[0] : Harm.values()) {
                all.add(new Fault(harm, target));
            }
        }
        return all;
    }

    /// Returns the damaged file or directory.
    Path applyTo(DataFiles data, DataFiles log) throws IOException {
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
