package io.quorate.shell.session;

import io.quorate.command.CommandException;
import java.util.ArrayList;
import java.util.List;

/// Splits a line of input into words. A word in single or double quotes may contain blanks.
public final class LineSplitter {
    /// @param start the index of its first character, or of its quote
    /// @param end the index after its last character, or after its closing quote
    /// @param quote 0 if it has none
    /// @param open whether the closing quote is missing
    public record Word(String text, int start, int end, char quote, boolean open) {}

    private LineSplitter() {}

    /// As in a POSIX shell, `\"` and `\\` are escapes in double quotes, and other backslashes are data. `zkCli.sh`
    /// has no escapes. A quote within a word is data, so that JSON without blanks needs no quotes.
    ///
    /// @throws CommandException if a quote is not closed, or (not in `zkCli.sh`) is not followed by a blank
    public static List<String> split(String line, ShellStyle style) {
        boolean own = style == ShellStyle.QUORATE;
        List<Word> words = words(line, own);
        for (Word word : words) {
            if (word.open()) {
                throw new CommandException("Quote without an end: " + line.substring(word.start()));
            }
            if (own && word.end() < line.length() && !Character.isWhitespace(line.charAt(word.end()))) {
                throw new CommandException("No blank after the end of a quote: " + line.substring(word.start())
                        + " (for data with a quote, use the other kind of quotes)");
            }
        }
        return words.stream().map(Word::text).toList();
    }

    /// Writes `word` so that {@link #split} reads it back. In `zkCli.sh`, a word with blanks cannot have both quotes.
    static String quoted(String word, ShellStyle style) {
        if (word.matches("[^\"'].*") && word.chars().noneMatch(Character::isWhitespace)) {
            return word;
        }
        if (word.indexOf('\'') < 0) {
            return "'" + word + "'";
        }
        return '"' + (style == ShellStyle.QUORATE ? word.replaceAll("[\"\\\\]", "\\\\$0") : word) + '"';
    }

    /// The words of a line that may be incomplete.
    public static List<Word> words(String line, boolean hasEscapes) {
        List<Word> words = new ArrayList<>();
        int at = 0;
        while (at < line.length()) {
            if (Character.isWhitespace(line.charAt(at))) {
                at++;
            } else {
                words.add(wordAt(line, at, hasEscapes));
                at = words.getLast().end();
            }
        }
        return words;
    }

    private static Word wordAt(String line, int start, boolean hasEscapes) {
        char first = line.charAt(start);
        char quote = first == '"' || first == '\'' ? first : 0;
        StringBuilder text = new StringBuilder();
        for (int at = quote == 0 ? start : start + 1; at < line.length(); at++) {
            if (quote == 0 ? Character.isWhitespace(line.charAt(at)) : line.charAt(at) == quote) {
                return new Word(text.toString(), start, quote == 0 ? at : at + 1, quote, false);
            }
            if (hasEscapes && quote == '"' && (line.startsWith("\\\"", at) || line.startsWith("\\\\", at))) {
                at++;
            }
            text.append(line.charAt(at));
        }
        return new Word(text.toString(), start, line.length(), quote, quote != 0);
    }
}
