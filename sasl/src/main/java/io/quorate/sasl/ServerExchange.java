package io.quorate.sasl;

import java.io.IOException;
import java.util.Map;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.jspecify.annotations.Nullable;

/// The server side of a SASL exchange.
public final class ServerExchange implements Exchange {
    private final Login login;
    private final SaslServer server;

    private ServerExchange(Login login, SaslServer server) {
        this.login = login;
        this.server = server;
    }

    /// @param extraPasswords the passwords of additional users; they take precedence over the login's
    /// @param naming maps the authenticated principal to a user name
    /// @throws SaslException if the mechanism is unavailable, or the Kerberos key is missing
    public static ServerExchange begin(Login login, Service service, Map<String, String> extraPasswords, Naming naming)
            throws SaslException {
        var callbacks = new SaslCallbacks() {
            @Override
            String name(@Nullable String proposed) throws IOException {
                if (proposed == null) {
                    throw new SaslException("the client sent no user name");
                }
                return proposed;
            }

            @Override
            @Nullable
            String password(@Nullable String name) {
                if (name == null) {
                    return null;
                }
                String password = extraPasswords.get(name);
                return password == null ? login.passwordOf(name) : password;
            }

            @Override
            String authorizedId(String principal) throws IOException {
                return naming.of(principal);
            }
        };
        String principal = login.principal();
        if (principal == null) {
            return new ServerExchange(
                    login,
                    Mechanism.DIGEST_MD5.requireEnabled(Sasl.createSaslServer(
                            Mechanism.DIGEST_MD5.saslName(), service.protocol(), service.server(), null, callbacks)));
        }
        Principal own = Principal.parse(principal);
        return new ServerExchange(
                login,
                login.runAs(() -> Mechanism.GSSAPI.requireEnabled(Sasl.createSaslServer(
                        Mechanism.GSSAPI.saslName(), own.service(), own.host(), null, callbacks))));
    }

    @Override
    public byte @Nullable [] evaluate(byte[] token) throws SaslException {
        return login.runAs(() -> server.evaluateResponse(token));
    }

    @Override
    public boolean isComplete() {
        return server.isComplete();
    }

    /// The user name of the authenticated peer. Valid once the exchange is complete.
    public String name() {
        return server.getAuthorizationID();
    }

    @Override
    public void close() {
        dispose(server::dispose);
    }

    interface Disposal {
        void run() throws SaslException;
    }

    static void dispose(Disposal disposal) {
        try {
            disposal.run();
        } catch (SaslException ignored) {
            // There is nothing left to release.
        }
    }
}
