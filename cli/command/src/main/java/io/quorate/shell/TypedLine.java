package io.quorate.shell;

import java.util.ArrayList;
import java.util.List;
import org.jline.reader.CompletingParsedLine;

/// A line that is being typed, with the word at the cursor. Words end as in
/// {@link io.quorate.shell.session.LineSplitter}, but a quote may be open.
///
/// @param wordStart where the word at the cursor begins, with its quote
/// @param wordLength with its quotes
/// @param quote of this word; 0 if it has none
record TypedLine(String line, int cursor, List<String> words, int wordIndex, int wordStart, int wordLength, char quote)
        implements CompletingParsedLine {
    static TypedLine parse(String line, int cursor) {
        List<String> words = new ArrayList<>();
        TypedLine current = null;
        int at = 0;
        while (at < line.length()) {
            char c = line.charAt(at);
            if (Character.isWhitespace(c)) {
                at++;
                continue;
            }
            char quote = c == '"' || c == '\'' ? c : 0;
            int start = at;
            int end = quote == 0 ? blank(line, at) : line.indexOf(quote, at + 1);
            boolean open = end < 0;
            end = open ? line.length() : end;
            at = quote == 0 || open ? end : end + 1;
            if (current == null && cursor < start) {
                current = new TypedLine(line, cursor, words, words.size(), cursor, 0, (char) 0);
                words.add("");
            }
            if (current == null && cursor <= at) {
                current = new TypedLine(line, cursor, words, words.size(), start, at - start, quote);
            }
            words.add(line.substring(quote == 0 ? start : start + 1, end));
        }
        if (current == null) {
            current = new TypedLine(line, cursor, words, words.size(), cursor, 0, (char) 0);
            words.add("");
        }
        return current;
    }

    private static int blank(String line, int from) {
        int end = from;
        while (end < line.length() && !Character.isWhitespace(line.charAt(end))) {
            end++;
        }
        return end;
    }

    @Override
    public String word() {
        return words.get(wordIndex);
    }

    @Override
    public int wordCursor() {
        return Math.clamp(cursor - wordStart - (quote == 0 ? 0 : 1), 0, word().length());
    }

    @Override
    public int rawWordCursor() {
        return cursor - wordStart;
    }

    @Override
    public int rawWordLength() {
        return wordLength;
    }

    /// Puts a candidate in quotes if it needs them. The quote stays open if the word may go on.
    @Override
    public CharSequence escape(CharSequence candidate, boolean complete) {
        String text = candidate.toString();
        boolean plain =
                text.chars().noneMatch(Character::isWhitespace) && !text.startsWith("\"") && !text.startsWith("'");
        if (plain && (quote == 0 || text.isEmpty())) {
            return text;
        }
        char preferred = quote == 0 ? '"' : quote;
        char used = text.indexOf(preferred) < 0 ? preferred : preferred == '"' ? '\'' : '"';
        return used + text + (complete ? String.valueOf(used) : "");
    }
}
