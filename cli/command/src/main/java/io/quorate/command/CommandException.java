package io.quorate.command;

/// A command cannot do its work. The message is for the user: what is wrong, where, and what to do.
/// In the shell it is empty if it was printed already.
public final class CommandException extends RuntimeException {
    private final int exitCode;

    /// With the exit code 1.
    public CommandException(String sentence) {
        this(sentence, 1);
    }

    public CommandException(String sentence, int exitCode) {
        super(sentence);
        this.exitCode = exitCode;
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }

    public int exitCode() {
        return exitCode;
    }
}
