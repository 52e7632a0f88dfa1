package io.quorate.console;

import io.quorate.auth.AuthSettings;
import io.quorate.auth.Authentication;
import io.quorate.client.Client;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.transport.web.WebRequest;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A visitor of the console: their session, and their identities for ACLs.
record Visitor(Client client, AuthSettings auth, List<Identity> identities) {
    /// @param credentials `user:password`; empty for an anonymous visitor
    /// @param host the address from which the console connects to its server
    static List<Identity> identities(AuthSettings auth, String credentials, String host) {
        List<Identity> identities = new ArrayList<>(List.of(new Identity("ip", host)));
        if (!credentials.isEmpty()
                && auth.authenticate("digest", credentials.getBytes(StandardCharsets.UTF_8), host)
                        instanceof Authentication.Accepted accepted) {
            identities.addAll(accepted.identities());
        }
        return List.copyOf(identities);
    }

    /// The same after a SASL login.
    static List<Identity> identitiesBySasl(AuthSettings auth, String user, String host) {
        List<Identity> identities = new ArrayList<>(identities(auth, "", host));
        identities.addAll(auth.identitiesOfUser(user));
        return List.copyOf(identities);
    }

    static String user(String credentials) {
        return credentials.split(":", 2)[0];
    }

    /// The `user:password` of a request, empty for an anonymous visitor. A header cannot contain all characters, so
    /// they are encoded as in an address.
    static String credentials(WebRequest request) {
        String authorization = request.header("authorization");
        return authorization != null && authorization.startsWith("digest ")
                ? URLDecoder.decode(authorization.substring(7), StandardCharsets.UTF_8)
                : "";
    }

    boolean may(int permission, @Nullable List<Acl> acl) {
        return auth.allows(acl, permission, identities);
    }
}
