package io.quorate.sasl;

import java.util.Objects;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/// The client side of a SASL exchange. Not thread-safe.
public final class ClientExchange implements AutoCloseable {
    private static final byte[] EMPTY = {};

    private final Login login;
    private final SaslClient client;
    private @Nullable KerberosService kerberosService;

    /// @param principal the server's Kerberos principal, `service/host`
    /// @throws SaslException if the login lacks the credentials that the mechanism needs
    public ClientExchange(Login login, Service service, String principal) throws SaslException {
        this.login = login;
        var callbacks = new SaslCallbacks(user -> login.option("password"), name -> name);
        Mechanism mechanism = login.mechanism();
        String[] mechanisms = {mechanism.saslName()};
        if (mechanism == Mechanism.DIGEST_MD5) {
            client = mechanism.requireEnabled(Sasl.createSaslClient(
                    mechanisms, userOf(login), service.protocol(), service.server(), null, callbacks));
        } else {
            Principal server = Principal.parse(principal);
            client = login.runAs(() -> mechanism.requireEnabled(Sasl.createSaslClient(
                    mechanisms, login.principal(), server.service(), server.host(), null, callbacks)));
        }
    }

    /// For a Kerberos login. Makes no DNS lookup for the service.
    public ClientExchange(Login login, KerberosService service) throws SaslException {
        this.login = login;
        kerberosService = service;
        client = login.runAs(() -> new KerberosClient(service, Objects.requireNonNull(login.principal())));
    }

    private static String userOf(Login login) throws SaslException {
        String user = login.option("username");
        if (user == null || login.option("password") == null) {
            throw new SaslException("the section " + login.section() + " of the JAAS configuration has no "
                    + (user == null ? "username" : "password"));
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

    /// The server has rejected the login. It may have a new key, so the next exchange gets a new ticket.
    public void onRejected() {
        if (kerberosService != null) {
            login.discardTicketsFor(kerberosService);
        }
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
