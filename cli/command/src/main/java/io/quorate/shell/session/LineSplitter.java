package io.quorate.shell.session;

import java.util.ArrayList;
import java.util.List;

/// Splits a line of input into words. A word in single or double quotes may contain blanks.
public final class LineSplitter {
    private LineSplitter() {}

    /// @throws CommandFailedException if a quote is not closed, or is followed by more than a blank
    public static List<String> split(String line, ShellStyle style) {
        return switch (style) {
            case ZOOKEEPER -> split(line);
            case QUORATE -> splitWithEscapes(line);
        };
    }

    /// As in a POSIX shell, `\"` and `\\` are escapes in double quotes, and other backslashes are data. A quote within
    /// a
    /// word is data, so that JSON without blanks needs no quotes.
    private static List<String> splitWithEscapes(String line) {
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
                boolean escapes = quoted && c == '"' && line.charAt(next) == '\\' && next + 1 < line.length();
                if (escapes && (line.charAt(next + 1) == '"' || line.charAt(next + 1) == '\\')) {
                    next++;
                }
                word.append(line.charAt(next));
                next++;
            }
            if (quoted) {
                checkEnd(line, at, next);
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

    private static void checkEnd(String line, int start, int end) {
        if (end == line.length()) {
            throw new CommandFailedException("Quote without an end: " + line.substring(start));
        }
        if (end + 1 < line.length() && !Character.isWhitespace(line.charAt(end + 1))) {
            throw new CommandFailedException("No blank after the end of a quote: " + line.substring(start)
                    + " (for data with a quote, use the other kind of quotes)");
        }
    }

    /// As `zkCli.sh`, without escapes.
    ///
    /// @throws CommandFailedException if a quote is not closed
    public static List<String> split(String line) {
        List<String> words = new ArrayList<>();
        int at = 0;
        while (at < line.length()) {
            char c = line.charAt(at);
            if (Character.isWhitespace(c)) {
                at++;
            } else if (c == '"' || c == '\'') {
                int end = line.indexOf(c, at + 1);
                if (end < 0) {
                    throw new CommandFailedException("Quote without an end: " + line.substring(at));
                }
                words.add(line.substring(at + 1, end));
                at = end + 1;
            } else {
                int end = at;
                while (end < line.length() && !Character.isWhitespace(line.charAt(end))) {
                    end++;
                }
                words.add(line.substring(at, end));
                at = end;
            }
        }
        return words;
    }
}
