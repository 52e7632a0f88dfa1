package io.quorate.model;

/// Writes a path or a name as one word of a POSIX shell, for a command that a message advises.
public final class ShellWord {
    private ShellWord() {}

    public static String quoted(Object word) {
        String text = word.toString();
        return text.matches("[\\w/.:,+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
