package io.quorate.protocol;

/// Thrown when input cannot be decoded. The message names the field, its position, its value, and what was
/// expected.
public final class MalformedException extends RuntimeException {
    private final boolean exceedsLimit;

    public MalformedException(String message) {
        this(message, false);
    }

    public MalformedException(String message, boolean exceedsLimit) {
        super(message);
        this.exceedsLimit = exceedsLimit;
    }

    /// Whether the input may be intact, but is larger than the reader's configured limit.
    public boolean exceedsLimit() {
        return exceedsLimit;
    }
}
