package io.quorate.command;

/// Writes a path or a name as one word of a POSIX shell.
public final class ShellWord {
    private ShellWord() {}

    public static String quoted(Object word) {
        String text = word.toString();
        return text.matches("[\\w/.:,+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
