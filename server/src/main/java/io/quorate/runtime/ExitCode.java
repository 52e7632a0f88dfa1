package io.quorate.runtime;

/// The exit codes of a server process. They are the same as ZooKeeper's.
public enum ExitCode {
    /// A requested shutdown.
    NORMAL(0),
    /// An unexpected error, or the client port is in use.
    UNEXPECTED(1),
    /// Invalid arguments or configuration.
    INVALID_INVOCATION(2),
    /// A directory that is missing, not writable, or in use.
    UNABLE_TO_ACCESS_DIRECTORY(3),
    /// A snapshot could not be written.
    SNAPSHOT(10),
    /// The quorum port or the election port is in use.
    QUORUM_PORT(14);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    public int number() {
        return number;
    }
}
