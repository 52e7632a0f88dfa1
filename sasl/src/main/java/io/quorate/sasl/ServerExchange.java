package io.quorate.sasl;

import java.util.Map;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.jspecify.annotations.Nullable;

/// The server side of a SASL exchange. Not thread-safe.
public final class ServerExchange implements AutoCloseable {
    private static final byte KERBEROS_TAG = 0x60;

    private final Login login;
    private final SaslServer server;

    /// Why DIGEST-MD5 fails, if it does. Java calls a wrong password a format violation.
    private @Nullable String passwordProblem;

    /// @param extraPasswords the passwords of additional users; they take precedence over the login's
    /// @param naming maps the authenticated principal to a user name
    /// @throws SaslException if the mechanism is unavailable, or the Kerberos key is missing
    public ServerExchange(Login login, Service service, Map<String, String> extraPasswords, Naming naming)
            throws SaslException {
        this.login = login;
        var callbacks = new SaslCallbacks(user -> passwordOf(user, extraPasswords, service), naming);
        String principal = login.principal();
        if (principal == null) {
            server = Mechanism.DIGEST_MD5.requireEnabled(Sasl.createSaslServer(
                    Mechanism.DIGEST_MD5.saslName(), service.protocol(), service.server(), null, callbacks));
        } else {
            Principal own = Principal.parse(principal);
            // Java would look a host up in DNS, which an election must not need. Without a host, it accepts the
            // tickets for this service that the login has a key for.
            String host = service.equals(Service.PEERS) ? null : own.host();
            server = login.runAs(() -> Mechanism.GSSAPI.requireEnabled(
                    Sasl.createSaslServer(Mechanism.GSSAPI.saslName(), own.service(), host, null, callbacks)));
        }
    }

    /// Evaluates a token from the client, like {@link ClientExchange#evaluate}.
    public byte @Nullable [] evaluate(byte[] token) throws SaslException {
        try {
            return login.runAs(() -> server.evaluateResponse(token));
        } catch (SaslException e) {
            String message = String.valueOf(e.getMessage());
            if (passwordProblem != null
                    && (message.contains("Mismatched response") || message.contains("cannot acquire password"))) {
                throw new SaslException(passwordProblem);
            }
            // A Kerberos token begins with this tag (RFC 2743, 3.1); a DIGEST-MD5 exchange begins with no token.
            if (login.principal() == null && token.length > 0 && token[0] == KERBEROS_TAG) {
                throw new SaslException("the other side uses Kerberos, but this server has only passwords");
            } else if (login.principal() != null && token.length == 0) {
                throw new SaslException("the other side uses a password, but this server accepts only Kerberos");
            }
            throw e;
        }
    }

    private @Nullable String passwordOf(String user, Map<String, String> extraPasswords, Service service) {
        String password = extraPasswords.getOrDefault(user, login.passwordOf(user));
        // The failures of peers appear in conditions, which need no login.
        String name = service.equals(Service.PEERS) ? "" : " " + user;
        passwordProblem = (password == null ? "unknown user" : "wrong password for the user") + name;
        return password;
    }

    /// Whether the client is authenticated.
    public boolean isComplete() {
        return server.isComplete();
    }

    /// The user name of the authenticated peer. Valid once the exchange is complete.
    public String name() {
        return server.getAuthorizationID();
    }

    /// Discards keys and passwords.
    @Override
    public void close() {
        try {
            server.dispose();
        } catch (SaslException ignored) {
            // There is nothing left to release.
        }
    }
}
