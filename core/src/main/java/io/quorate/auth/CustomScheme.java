package io.quorate.auth;

import java.util.Objects;
import java.util.function.BooleanSupplier;

/// Wraps a custom scheme so that its bugs cannot crash the server. An exception or a null result counts as a
/// rejection.
public final class CustomScheme implements Scheme {
    private final String name;
    private final Scheme delegate;

    /// @throws RuntimeException if {@link Scheme#word} throws or returns null
    public CustomScheme(Scheme delegate) {
        this.name = Objects.requireNonNull(delegate.word(), "the name of the authentication scheme is null");
        this.delegate = delegate;
    }

    @Override
    public String word() {
        return name;
    }

    @Override
    public Authentication authenticate(byte[] credentials, String peerAddress) {
        try {
            Authentication outcome = delegate.authenticate(credentials, peerAddress);
            return Objects.requireNonNullElseGet(outcome, () -> rejection("it returned null"));
        } catch (RuntimeException | LinkageError e) {
            // Omit the exception's message, which may contain the credentials.
            return rejection("it threw " + e.getClass().getName());
        }
    }

    private Authentication rejection(String reason) {
        return new Authentication.Refused("The authentication scheme \"" + name + "\" failed: " + reason + ".");
    }

    private static boolean falseOnFailure(BooleanSupplier check) {
        try {
            return check.getAsBoolean();
        } catch (RuntimeException | LinkageError e) {
            // If the scheme fails, deny access.
            return false;
        }
    }

    @Override
    public boolean matches(String id, String aclId) {
        return falseOnFailure(() -> delegate.matches(id, aclId));
    }

    @Override
    public boolean isValid(String id) {
        return falseOnFailure(() -> delegate.isValid(id));
    }

    @Override
    public boolean isAuthenticated() {
        return falseOnFailure(delegate::isAuthenticated);
    }

    @Override
    public String userName(String id) {
        try {
            return Objects.requireNonNullElse(delegate.userName(id), "");
        } catch (RuntimeException | LinkageError e) {
            return "";
        }
    }
}
