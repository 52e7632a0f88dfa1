package io.quorate.shell.session;

import io.quorate.command.PrintableText;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/// Prints the text of all commands with {@link PrintableText#lines(String)}. Bytes are written as they are.
final class TerminalStream extends PrintStream {
    TerminalStream(PrintStream terminal) {
        super(terminal, true, StandardCharsets.UTF_8);
    }

    /// `println` and `printf` end here. CR before LF hides nothing.
    @Override
    public void print(@Nullable String text) {
        String[] lines = String.valueOf(text).split("\r\n", -1);
        for (int i = 0; i < lines.length; i++) {
            super.print((i == 0 ? "" : "\r\n") + PrintableText.lines(lines[i]));
        }
    }

    @Override
    public void print(@Nullable Object value) {
        print(String.valueOf(value));
    }
}
