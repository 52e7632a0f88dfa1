package io.quorate.model;

/// Makes client-supplied text safe to log, so that a line break or tab in it cannot start a new line or field.
public final class ControlCharacters {
    private ControlCharacters() {}

    /// Replaces control characters and line separators with Unicode escapes.
    public static String escape(String text) {
        StringBuilder escaped = null;
        int copiedUpTo = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isISOControl(c) || c == '\u2028' || c == '\u2029') {
                escaped = escaped == null ? new StringBuilder(text.length() + 16) : escaped;
                escaped.append(text, copiedUpTo, i).append(String.format("\\u%04x", (int) c));
                copiedUpTo = i + 1;
            }
        }
        return escaped == null
                ? text
                : escaped.append(text, copiedUpTo, text.length()).toString();
    }
}
