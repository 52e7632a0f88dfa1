package io.quorate.shell;

import io.quorate.shell.session.LineSplitter;
import io.quorate.shell.session.LineSplitter.Word;
import java.util.List;
import org.jline.reader.CompletingParsedLine;

/// A line that is being typed, with the word at the cursor.
record TypedLine(String line, int cursor, List<String> words, int wordIndex, Word current)
        implements CompletingParsedLine {
    static TypedLine parse(String line, int cursor) {
        List<Word> words = LineSplitter.words(line, false);
        int index = (int) words.stream().filter(word -> word.end() < cursor).count();
        if (index == words.size() || cursor < words.get(index).start()) {
            // Between words, the cursor begins an empty one.
            words.add(index, new Word("", cursor, cursor, (char) 0, false));
        }
        return new TypedLine(line, cursor, words.stream().map(Word::text).toList(), index, words.get(index));
    }

    @Override
    public String word() {
        return current.text();
    }

    @Override
    public int wordCursor() {
        return Math.clamp(rawWordCursor() - (current.quote() == 0 ? 0 : 1), 0, word().length());
    }

    @Override
    public int rawWordCursor() {
        return cursor - current.start();
    }

    @Override
    public int rawWordLength() {
        return current.end() - current.start();
    }

    /// Puts a candidate in quotes if it needs them. The quote stays open if the word may go on.
    @Override
    public CharSequence escape(CharSequence candidate, boolean complete) {
        String text = candidate.toString();
        char quote = current.quote();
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
