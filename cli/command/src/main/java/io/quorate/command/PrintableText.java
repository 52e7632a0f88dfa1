package io.quorate.command;

import java.util.Locale;

/// Text from znodes, clients and servers, for a terminal: whatever could move the cursor, change colours or reverse
/// the line is shown as an escape such as `\n`. The escapes are those of JSON, so a line of JSON keeps its meaning.
public final class PrintableText {
    private PrintableText() {}

    public static String of(String text) {
        if (text.codePoints().allMatch(PrintableText::isPrintable)) {
            return text;
        }
        StringBuilder printable = new StringBuilder();
        text.codePoints().forEach(c -> {
            if (isPrintable(c)) {
                printable.appendCodePoint(c);
            } else {
                printable.append(
                        switch (c) {
                            case '\n' -> "\\n";
                            case '\r' -> "\\r";
                            case '\t' -> "\\t";
                            default -> escape(c);
                        });
            }
        });
        return printable.toString();
    }

    /// A character outside the Basic Multilingual Plane has two escapes, as in JSON.
    public static String escape(int codePoint) {
        StringBuilder escapes = new StringBuilder();
        for (char unit : Character.toChars(codePoint)) {
            escapes.append(String.format(Locale.ROOT, "\\u%04x", (int) unit));
        }
        return escapes.toString();
    }

    /// False for control characters, and for those that are invisible or change the direction of text.
    public static boolean isPrintable(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }
}
