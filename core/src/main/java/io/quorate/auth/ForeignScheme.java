package io.quorate.auth;

import java.util.Objects;

/// Wraps a custom scheme so that its bugs cannot crash the server. An exception or a null result counts as a
/// rejection.
public final class ForeignScheme implements Scheme {
    private final String word;
    private final Scheme scheme;

    /// @throws RuntimeException if {@link Scheme#word} throws or returns null
    public ForeignScheme(Scheme scheme) {
        this.word = Objects.requireNonNull(scheme.word(), "the name of the authentication scheme is null");
        this.scheme = scheme;
    }

    @Override
    public String word() {
        return word;
    }

    @Override
    public Authentication authenticate(byte[] credentials, String peerAddress) {
        try {
            Authentication outcome = scheme.authenticate(credentials, peerAddress);
            return Objects.requireNonNullElseGet(outcome, () -> refusal("it returned null"));
        } catch (RuntimeException | LinkageError e) {
            // Omit the exception's message, which may contain the credentials.
            return refusal("it threw " + e.getClass().getName());
        }
    }

    private Authentication refusal(String why) {
        return new Authentication.Refused("The authentication scheme \"" + word + "\" failed: " + why + ".");
    }

    private interface Question {
        boolean answer();
    }

    private static boolean is(Question question) {
        try {
            return question.answer();
        } catch (RuntimeException | LinkageError e) {
            // If the scheme fails, deny access.
            return false;
        }
    }

    @Override
    public boolean matches(String id, String named) {
        return is(() -> scheme.matches(id, named));
    }

    @Override
    public boolean isValid(String id) {
        return is(() -> scheme.isValid(id));
    }

    @Override
    public boolean isAuthenticated() {
        return is(scheme::isAuthenticated);
    }

    @Override
    public String userName(String id) {
        try {
            return Objects.requireNonNullElse(scheme.userName(id), "");
        } catch (RuntimeException | LinkageError e) {
            return "";
        }
    }
}
