package io.quorate.runtime.configuration;

import io.quorate.auth.Authentication;
import io.quorate.auth.Scheme;
import io.quorate.model.Identity;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.List;

/// Makes a server the super user in its sessions with itself. The secret is random and exists only in this process, so
/// {@link SelfManagement} and the rules for clients need no configured password.
public record ProcessScheme() implements Scheme {
    public static final String NAME = "quorate-process";

    private static final byte[] SECRET = new byte[32];

    static {
        new SecureRandom().nextBytes(SECRET);
    }

    public static byte[] credentials() {
        return SECRET.clone();
    }

    @Override
    public String word() {
        return NAME;
    }

    @Override
    public Authentication authenticate(byte[] credentials, String peerAddress) {
        return MessageDigest.isEqual(SECRET, credentials)
                ? new Authentication.Accepted(List.of(Identity.SUPER))
                : new Authentication.Refused("the scheme " + NAME + " is not for clients");
    }

    @Override
    public boolean isValid(String id) {
        return false;
    }
}
