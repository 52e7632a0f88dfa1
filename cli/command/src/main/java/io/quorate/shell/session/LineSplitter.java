package io.quorate.shell.session;

import io.quorate.command.CommandException;
import java.util.ArrayList;
import java.util.List;

/// Splits a line of input into words. A word in single or double quotes may contain blanks.
public final class LineSplitter {
    private LineSplitter() {}

    /// As in a POSIX shell, `\"` and `\\` are escapes in double quotes, and other backslashes are data. `zkCli.sh`
    /// has no escapes. A quote within a word is data, so that JSON without blanks needs no quotes.
    ///
    /// @throws CommandException if a quote is not closed, or (not in `zkCli.sh`) is not followed by a blank
    public static List<String> split(String line, ShellStyle style) {
        boolean own = style == ShellStyle.QUORATE;
        List<String> words = new ArrayList<>();
        int at = 0;
        while (at < line.length()) {
            char c = line.charAt(at);
            if (Character.isWhitespace(c)) {
                at++;
                continue;
            }
            boolean quoted = c == '"' || c == '\'';
            StringBuilder word = new StringBuilder();
            int next = quoted ? at + 1 : at;
            while (next < line.length() && !isEnd(line.charAt(next), quoted, c)) {
                boolean escapes = own && c == '"' && line.charAt(next) == '\\' && next + 1 < line.length();
                if (escapes && (line.charAt(next + 1) == '"' || line.charAt(next + 1) == '\\')) {
                    next++;
                }
                word.append(line.charAt(next));
                next++;
            }
            if (quoted) {
                checkEnd(line, at, next, own);
                next++;
            }
            words.add(word.toString());
            at = next;
        }
        return words;
    }

    private static boolean isEnd(char c, boolean quoted, char quote) {
        return quoted ? c == quote : Character.isWhitespace(c);
    }

    private static void checkEnd(String line, int start, int end, boolean needsBlank) {
        if (end == line.length()) {
            throw new CommandException("Quote without an end: " + line.substring(start));
        }
        if (needsBlank && end + 1 < line.length() && !Character.isWhitespace(line.charAt(end + 1))) {
            throw new CommandException("No blank after the end of a quote: " + line.substring(start)
                    + " (for data with a quote, use the other kind of quotes)");
        }
    }
}
