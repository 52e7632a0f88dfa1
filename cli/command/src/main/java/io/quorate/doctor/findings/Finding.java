package io.quorate.doctor.findings;

import org.jspecify.annotations.Nullable;

/// One problem or note.
///
/// @param where a file, a directory or a server
/// @param what one or two sentences
/// @param remedy what the user can do; may be empty
/// @param repair what `--repair` can do; null if nothing
public record Finding(
        Severity severity,
        String where,
        String what,
        String remedy,
        @Nullable Repair repair) {}
