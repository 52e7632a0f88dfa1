package io.quorate.runtime.http;

/// Rejects an HTTP command with a status code and a message for the caller.
final class CommandRejectedException extends Exception {
    private final int status;

    CommandRejectedException(int status, String message) {
        super(message);
        this.status = status;
    }

    int status() {
        return status;
    }
}
