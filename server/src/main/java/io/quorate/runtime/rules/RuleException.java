package io.quorate.runtime.rules;

/// A change of the rules has failed. The message is for the operator.
public final class RuleException extends Exception {
    private final int status;

    RuleException(int status, String sentence) {
        super(sentence);
        this.status = status;
    }

    /// The HTTP status.
    public int status() {
        return status;
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }
}
