package io.quorate.runtime.http;

/// Rejects an HTTP command with a status code and a message for the caller.
final class Refusal extends Exception {
    private static final long serialVersionUID = 1L;

    private final int status;

    Refusal(int status, String sentence) {
        super(sentence);
        this.status = status;
    }

    int status() {
        return status;
    }
}
