package io.quorate.command;

/// A command cannot do its work. The message is for the user: what is wrong, where, and what to do.
public final class CommandException extends Exception {
    private static final long serialVersionUID = 1;

    public CommandException(String sentence) {
        super(sentence);
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }
}
