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

    public static CommandException outOfMemory() {
        long megabytes = Runtime.getRuntime().maxMemory() >> 20;
        return new CommandException("This command is out of memory: its heap has " + megabytes + " MB. Run it with "
                + System.getProperty("quorate.heapVariable", "ZK_CLIENT_HEAP") + "=" + 2 * megabytes
                + " or more in the environment.");
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }

    public int exitCode() {
        return exitCode;
    }
}
