package io.quorate.console;

import io.quorate.auth.AuthSettings;
import io.quorate.auth.DigestScheme;
import io.quorate.auth.SaslScheme;
import io.quorate.model.Identity;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.sasl.Login;
import io.quorate.sasl.LoginFailure;
import io.quorate.sasl.Mechanism;
import io.quorate.transport.tls.TlsSettings;
import java.util.List;

/// How a visitor gets a session on a server that requires authentication. The console must not bypass that
/// requirement, and a browser can supply only a password and the token.
record Admission(ServerConfig config) {
    enum Way {
        /// As any client, with `addauth digest` if the visitor has signed in.
        DIGEST,
        /// The same, with a SASL login too if the password is that of a SASL user.
        DIGEST_OR_SASL,
        /// With the visitor's user and password as a SASL login.
        SASL,
        /// As the super user, who is always accepted on the server's own connections.
        SUPER_USER
    }

    /// @param identities of the visitor: by address, and by the scheme `digest` if signed in
    /// @param plainPort whether the server has a port for clients without TLS
    /// @throws HttpErrorException with what the visitor has to do
    Way of(List<Identity> identities, boolean signedIn, boolean plainPort) throws HttpErrorException {
        AuthSettings auth = config.auth();
        // The token stands in for a client certificate.
        boolean reachable =
                plainPort || !requiresCertificate() || config.admin().token() != null;
        if (reachable && auth.admits(identities)) {
            boolean maySasl =
                    signedIn && !identities.contains(Identity.SUPER) && auth.takesSasl() && hasSaslPasswords();
            return maySasl ? Way.DIGEST_OR_SASL : Way.DIGEST;
        }
        if (identities.contains(Identity.SUPER)) {
            return Way.SUPER_USER;
        }
        if (!reachable) {
            throw signIn("Clients need a certificate here. Sign in as the super user, or set admin.tokenPath.");
        }
        if (auth.required().contains(SaslScheme.NAME) && hasSaslPasswords()) {
            if (signedIn) {
                return Way.SASL;
            }
            throw signIn("This server requires SASL. Sign in with the password of a SASL user.");
        }
        throw auth.required().contains(DigestScheme.NAME)
                ? signIn("This server serves only clients that authenticate. Sign in to see its znodes.")
                : signIn("This server requires more than a password. Sign in as the super user, or use quorate shell.");
    }

    private boolean requiresCertificate() {
        ServerConfig.ClientTls tls = config.clientTls();
        return tls == null || tls.settings().proof() == TlsSettings.Proof.NEED;
    }

    private boolean hasSaslPasswords() {
        ServerConfig.ClientSasl sasl = config.clientSasl();
        try {
            return sasl != null && Login.mechanismOf(sasl.section()) == Mechanism.DIGEST_MD5;
        } catch (LoginFailure e) {
            throw new IllegalStateException("the server has started with this JAAS configuration", e);
        }
    }

    private static HttpErrorException signIn(String sentence) {
        return new HttpErrorException(403, "SIGN_IN", sentence);
    }
}
