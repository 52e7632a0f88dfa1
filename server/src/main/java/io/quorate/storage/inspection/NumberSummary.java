package io.quorate.storage.inspection;

import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;

/// The content of a file that holds one number.
///
/// @param number empty if the file is missing or damaged
/// @param problem the damage, if any
public record NumberSummary(Path file, OptionalLong number, Optional<String> problem) {
    public boolean isMissing() {
        return number.isEmpty() && problem.isEmpty();
    }
}
