package io.quorate.subtree;

import io.quorate.subtree.Token.Kind;
import java.util.List;
import java.util.Map;

/// A value in a file, with aliases and merge keys resolved.
///
/// @param text of a scalar
/// @param items of a list
/// @param fields of an object
record FileValue(Kind kind, int line, String text, List<FileValue> items, Map<String, Field> fields) {
    /// @param line of the name
    record Field(int line, FileValue value) {}

    /// @throws InvalidFileException with the line of this value, unless `met`
    void expect(boolean met, String what) throws InvalidFileException {
        if (!met) {
            throw new InvalidFileException(line, "expected " + what);
        }
    }
}
