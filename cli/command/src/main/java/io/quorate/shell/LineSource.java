package io.quorate.shell;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// The input of an interactive shell.
sealed interface LineSource extends AutoCloseable permits PlainLines, EditedLines {
    /// The next line; null at the end of the input.
    @Nullable
    String next(String prompt) throws IOException;

    /// The answer to a question; null at the end of the input.
    default @Nullable String answer(String question) {
        try {
            return next(question);
        } catch (IOException ignored) {
            return null;
        }
    }

    @Override
    void close() throws IOException;
}
