package io.quorate.runtime.lifecycle;

/// A part of the server cannot start. `Server.start` converts it to the `StartFailedException` of its API.
public final class ComponentStartException extends RuntimeException {
    private final FailureKind kind;
    private final Exception reason;

    /// @param reason its message is one sentence for the operator
    public ComponentStartException(FailureKind kind, Exception reason) {
        super(reason.getMessage(), reason);
        this.kind = kind;
        this.reason = reason;
    }

    public FailureKind kind() {
        return kind;
    }

    public Exception reason() {
        return reason;
    }
}
