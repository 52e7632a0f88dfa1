package io.quorate.runtime.configuration;

import io.quorate.zab.quorum.MalformedConfigException;

/// The server cannot start with this configuration. The message is one sentence for the operator.
public final class InvalidConfigException extends Exception {
    private static final long serialVersionUID = 1L;

    public InvalidConfigException(String message) {
        super(message);
    }

    /// Wraps an error in the membership lines.
    InvalidConfigException(MalformedConfigException lines) {
        super(lines.getMessage(), lines);
    }

    /// The message says what the key's declaration expects.
    static InvalidConfigException badValue(String key, String value) {
        return badValue(key, value, KnownKeys.declared(key).expected());
    }

    /// @param expected completes the sentence "expected ..."
    static InvalidConfigException badValue(String key, String value, String expected) {
        return new InvalidConfigException(key + "=" + value + " cannot be used: expected " + expected);
    }
}
