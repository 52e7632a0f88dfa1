package io.quorate.sasl;

/// Thrown when a JAAS login fails or its configuration is unusable. The message is meant for the operator.
public final class LoginFailure extends Exception {
    private static final long serialVersionUID = 1L;

    LoginFailure(String message) {
        super(message);
    }

    LoginFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
