package io.quorate.runtime;

/// The server cannot start. Carries the exit code; the message is one sentence for the operator.
public final class StartFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final ExitCode exitCode;

    /// @param cause provides the message
    public StartFailedException(ExitCode exitCode, Exception cause) {
        super(cause.getMessage(), cause);
        this.exitCode = exitCode;
    }

    public ExitCode exitCode() {
        return exitCode;
    }
}
