package io.quorate.model;

import java.util.List;

/// A translatable message. Logs show it in English; `text` is the key for translations.
///
/// @param text a format with `%s` or `%d` for each value, as in `String.format`
/// @param values numbers, ids and nested sentences
public record Sentence(String text, List<Object> values) {
    public Sentence {
        values = List.copyOf(values);
    }

    public static Sentence of(String text, Object... values) {
        return new Sentence(text, List.of(values));
    }

    /// Returns the English message.
    @Override
    public String toString() {
        return String.format(text, values.toArray());
    }
}
