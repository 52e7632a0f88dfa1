package io.quorate.transport.tls;

/// A key store or a trust store cannot be used. The message names the file and the cause, for the operator.
public final class UnusableKeysException extends Exception {
    UnusableKeysException(String message) {
        super(message);
    }

    UnusableKeysException(String message, Exception cause) {
        super(message, cause);
    }

    /// @param failure the start of the sentence, to which the message of `cause` is appended
    static UnusableKeysException of(String failure, Exception cause) {
        String reason = cause.getMessage() == null ? cause.toString() : cause.getMessage();
        return new UnusableKeysException(failure + ": " + reason + (reason.endsWith(".") ? "" : "."), cause);
    }
}
