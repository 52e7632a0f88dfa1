package io.quorate.sasl;

import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/// The client side of a SASL exchange. Not thread-safe.
public final class ClientExchange implements AutoCloseable {
    private static final byte[] EMPTY = {};

    private final Login login;
    private final SaslClient client;

    private ClientExchange(Login login, SaslClient client) {
        this.login = login;
        this.client = client;
    }

    /// @param principal the server's Kerberos principal, `service/host`
    /// @throws SaslException if the login lacks the credentials that the mechanism needs
    public static ClientExchange begin(Login login, Service service, String principal) throws SaslException {
        var callbacks = new SaslCallbacks(user -> login.option("password"), name -> name);
        if (login.mechanism() == Mechanism.DIGEST_MD5) {
            String[] mechanisms = {Mechanism.DIGEST_MD5.saslName()};
            return new ClientExchange(
                    login,
                    Mechanism.DIGEST_MD5.requireEnabled(Sasl.createSaslClient(
                            mechanisms, userOf(login), service.protocol(), service.server(), null, callbacks)));
        }
        Principal server = Principal.parse(principal);
        String[] mechanisms = {Mechanism.GSSAPI.saslName()};
        return new ClientExchange(
                login,
                login.runAs(() -> Mechanism.GSSAPI.requireEnabled(Sasl.createSaslClient(
                        mechanisms, login.principal(), server.service(), server.host(), null, callbacks))));
    }

    private static String userOf(Login login) throws SaslException {
        String user = login.option("username");
        if (user == null) {
            throw new SaslException("the section " + login.section() + " of the JAAS configuration has no username");
        }
        return user;
    }

    /// Returns the initial token; empty if the mechanism starts with a challenge from the server.
    public byte[] initialToken() throws SaslException {
        byte[] first = client.hasInitialResponse() ? evaluate(EMPTY) : null;
        return first == null ? EMPTY : first;
    }

    /// Evaluates a token from the server.
    ///
    /// @return the next token to send, which may be empty, or null if there is nothing to send
    /// @throws SaslException if authentication fails
    public byte @Nullable [] evaluate(byte[] token) throws SaslException {
        return login.runAs(() -> client.evaluateChallenge(token));
    }

    /// Whether this side expects no more tokens.
    public boolean isComplete() {
        return client.isComplete();
    }

    /// Discards keys and passwords.
    @Override
    public void close() {
        try {
            client.dispose();
        } catch (SaslException ignored) {
            // There is nothing left to release.
        }
    }
}
