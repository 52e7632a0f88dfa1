package io.quorate.zab.quorum;

/// An ensemble configuration cannot be parsed. The message states what is wrong and what was expected.
public final class MalformedConfigException extends Exception {
    public MalformedConfigException(String message) {
        super(message);
    }
}
