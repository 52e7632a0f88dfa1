package io.quorate.protocol;

/// Thrown when input cannot be decoded. The message names the field, its position, its value, and what was
/// expected.
public final class MalformedException extends RuntimeException {
    public MalformedException(String message) {
        super(message);
    }
}
