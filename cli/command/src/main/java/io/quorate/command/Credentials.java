package io.quorate.command;

import io.quorate.auth.Authentication;
import io.quorate.auth.DigestScheme;
import io.quorate.client.Client;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;

/// What `addauth` and `--auth` send to a server: a scheme and a secret, which is never printed.
public record Credentials(String scheme, byte[] secret) {
    private static final String DIGEST = "digest";

    /// Reads `user:password`, also with the scheme before it (`digest:user:password`).
    ///
    /// @throws CommandException without the secret
    public static Credentials parse(String text) {
        String prefix = DIGEST + ":";
        String pair = text.startsWith(prefix) && text.indexOf(':', prefix.length()) >= 0
                ? text.substring(prefix.length())
                : text;
        if (pair.indexOf(':') < 1) {
            throw new CommandException("The credentials do not have the form user:password.");
        }
        return new Credentials(DIGEST, pair.getBytes(StandardCharsets.UTF_8));
    }

    public CompletableFuture<Void> sendWith(Client client) {
        return client.addAuth(scheme, secret);
    }

    @Override
    public String toString() {
        return scheme;
    }

    /// `user:hash`, the id that stands for `user:password` in an ACL of the scheme `digest`.
    public static String digestId(String pair) {
        var accepted = (Authentication.Accepted)
                new DigestScheme("SHA1", "").authenticate(pair.getBytes(StandardCharsets.UTF_8), "");
        return accepted.identities().getFirst().id();
    }
}
