package io.quorate.sasl;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.MessageProp;
import org.jspecify.annotations.Nullable;

/// The client of the GSSAPI mechanism (RFC 4752), without a security layer. Java's own client accepts the service
/// only as text, and so makes a DNS lookup and an uncached reverse lookup for each exchange.
final class KerberosClient implements SaslClient {
    /// A byte with a bit for each security layer, and three bytes for its buffer size.
    private static final int LAYER_BYTES = 4;

    private static final byte NO_LAYER = 1;

    private final KerberosService service;
    private final byte[] user;
    private final GSSContext context;
    private boolean complete;

    KerberosClient(KerberosService service, String user) throws SaslException {
        this.service = service;
        this.user = user.getBytes(StandardCharsets.UTF_8);
        try {
            context = service.newContext();
            // As with Java's client. The server still needs its key to wrap its offer.
            context.requestMutualAuth(false);
            context.requestInteg(true);
        } catch (GSSException e) {
            throw new SaslException("cannot begin an exchange with " + service, e);
        }
    }

    @Override
    public byte[] evaluateChallenge(byte[] token) throws SaslException {
        if (complete) {
            throw new SaslException("a token from " + service + " after the end of the exchange");
        }
        boolean hasTicket = context.isEstablished();
        try {
            return hasTicket ? answerOffer(token) : context.initSecContext(token, 0, token.length);
        } catch (GSSException e) {
            throw new SaslException((hasTicket ? "an invalid token from " : "no ticket for ") + service, e);
        }
    }

    private byte[] answerOffer(byte[] token) throws GSSException, SaslException {
        if (token.length == 0) {
            return token;
        }
        byte[] offer = context.unwrap(token, 0, token.length, new MessageProp(false));
        if (offer.length != LAYER_BYTES || (offer[0] & NO_LAYER) == 0) {
            throw new SaslException(service + " does not offer an exchange without a security layer");
        }
        byte[] choice = ByteBuffer.allocate(LAYER_BYTES + user.length)
                .put(NO_LAYER)
                .position(LAYER_BYTES)
                .put(user)
                .array();
        byte[] answer = context.wrap(choice, 0, choice.length, new MessageProp(false));
        complete = true;
        return answer;
    }

    @Override
    public boolean isComplete() {
        return complete;
    }

    @Override
    public String getMechanismName() {
        return Mechanism.GSSAPI.saslName();
    }

    @Override
    public boolean hasInitialResponse() {
        return true;
    }

    @Override
    public byte[] unwrap(byte[] bytes, int offset, int length) {
        throw new IllegalStateException("there is no security layer");
    }

    @Override
    public byte[] wrap(byte[] bytes, int offset, int length) {
        throw new IllegalStateException("there is no security layer");
    }

    @Override
    public @Nullable Object getNegotiatedProperty(String name) {
        return null;
    }

    @Override
    public void dispose() throws SaslException {
        try {
            context.dispose();
        } catch (GSSException e) {
            throw new SaslException("cannot discard the keys for " + service, e);
        }
    }
}
