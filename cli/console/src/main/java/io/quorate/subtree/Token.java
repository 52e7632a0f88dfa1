package io.quorate.subtree;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// The smallest part of a file in JSON or YAML. The name of a field is a token like its value.
///
/// @param text of a scalar, as it was written; of an alias, the anchor that it refers to
/// @param anchor the name that YAML gives to the value that begins here
record Token(Kind kind, int line, String text, @Nullable String anchor) {
    enum Kind {
        OBJECT,
        LIST,
        /// The end of an object or a list.
        END,
        /// Also a number or a boolean.
        TEXT,
        /// Base64 that YAML marks with `!!binary`.
        BINARY,
        /// Its text is empty if YAML has nothing where a value belongs.
        NULL,
        /// YAML's `<<`.
        MERGE,
        ALIAS,
        END_OF_FILE
    }

    /// The tokens of all documents of a file.
    interface Source {
        /// @throws InvalidFileException if the syntax is wrong
        Token next() throws IOException;
    }
}
