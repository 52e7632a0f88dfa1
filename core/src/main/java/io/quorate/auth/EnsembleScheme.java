package io.quorate.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Set;

/// The `ensemble` scheme: a client sends the name of the ensemble that it expects, and is disconnected if the
/// name is wrong. Adds no identity.
///
/// @param names the names of this ensemble; empty to accept any name
public record EnsembleScheme(Set<String> names) implements Scheme {
    public static final String NAME = "ensemble";

    public EnsembleScheme {
        names = Set.copyOf(names);
    }

    @Override
    public String word() {
        return NAME;
    }

    @Override
    public Authentication authenticate(byte[] credentials, String peerAddress) {
        if (credentials.length == 0 || names.isEmpty() || names.contains(new String(credentials, UTF_8))) {
            return new Authentication.Accepted(List.of());
        }
        return new Authentication.Astray("the client expects an ensemble with a different name");
    }

    @Override
    public boolean matches(String id, String aclId) {
        return false;
    }

    @Override
    public boolean isValid(String id) {
        return false;
    }

    @Override
    public boolean isAuthenticated() {
        return false;
    }
}
