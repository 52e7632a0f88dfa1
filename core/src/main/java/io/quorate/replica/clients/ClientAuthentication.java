package io.quorate.replica.clients;

import io.quorate.auth.Authentication;
import io.quorate.auth.SaslScheme;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.HangUpReason;
import io.quorate.replica.Negotiation;
import io.quorate.replica.Settings;
import io.quorate.replica.state.Outbox;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Authenticates clients by auth packets or SASL. Both take effect immediately, even before earlier requests have
/// been executed.
final class ClientAuthentication {
    private static final byte[] NOTHING = {};

    /// The limit for one connection. The identities are forwarded with each write, and the leader closes the link
    /// if they reach twice this size.
    private static final int MAX_IDENTITY_BYTES = 512 << 10;

    private final Settings settings;
    private final Outbox outbox;
    private final ConnectedClients clients;

    ClientAuthentication(Settings settings, Outbox outbox, ConnectedClients clients) {
        this.settings = settings;
        this.outbox = outbox;
        this.clients = clients;
    }

    /// Checks that the client has the required authentication. If not, sends an error and closes the connection.
    boolean admits(Client client, int xid) {
        // A browser can give the console a password, but no certificate or Kerberos ticket.
        if (settings.auth().admits(client.identities())
                || (client.isOwn() && client.identities().contains(Identity.SUPER))) {
            return true;
        }
        clients.say(client, ServerMessage.Reply.failed(xid, Zxid.ZERO, ErrorCode.SESSION_CLOSED_REQUIRE_AUTH));
        clients.hangUp(client, HangUpReason.AUTH_MISSING, "session %s".formatted(client.session()));
        return false;
    }

    void authenticate(Client client, int xid, Request.Auth auth) {
        switch (settings.auth().authenticate(auth.scheme(), auth.credentials(), client.address())) {
            case Authentication.Accepted(var identities) -> {
                client.addIdentities(identities);
                if (sizeBytes(client.identities()) > MAX_IDENTITY_BYTES) {
                    reject(client, xid, "its identities take more than %d bytes".formatted(MAX_IDENTITY_BYTES));
                } else {
                    clients.say(client, new ServerMessage.Reply(xid, Zxid.ZERO, ErrorCode.OK, new Response.Empty()));
                }
            }
            case Authentication.Astray(String why) ->
                clients.hangUp(client, HangUpReason.WRONG_ENSEMBLE, "session %s: %s".formatted(client.session(), why));
            case Authentication.Refused(String why) -> reject(client, xid, why);
        }
    }

    private void reject(Client client, int xid, String why) {
        clients.say(client, ServerMessage.Reply.failed(xid, Zxid.ZERO, ErrorCode.AUTH_FAILED));
        clients.hangUp(client, HangUpReason.AUTH_FAILED, "session %s: %s".formatted(client.session(), why));
    }

    /// The serialized size, as forwarded to the leader.
    private static int sizeBytes(List<Identity> identities) {
        JuteWriter out = new JuteWriter();
        for (Identity identity : identities) {
            out.writeString(identity.scheme());
            out.writeString(identity.id());
        }
        return out.size();
    }

    // ---- SASL

    /// Requests the evaluation of a token; the result arrives in `onSaslEvaluated`. Clients wait for the
    /// reply before they send anything else.
    void negotiate(Client client, int xid, Request.Sasl request) {
        if (!settings.auth().takesSasl()) {
            failed(client, xid, "SASL is not configured on this server");
        } else if (client.isJudged()) {
            failed(client, xid, "a SASL token arrived before the previous one was answered");
        } else {
            client.judged(true);
            byte[] token = request.token();
            outbox.emit(new Effect.Negotiate(client.connection(), xid, token == null ? NOTHING : token));
        }
    }

    void negotiated(Event.Negotiated event) {
        Client client = clients.at(event.connection());
        if (client == null) {
            return;
        }
        client.judged(false);
        switch (event.outcome()) {
            case Negotiation.Continued(var token) -> say(client, event.xid(), ErrorCode.OK, token);
            case Negotiation.Proved(var token, String user) -> {
                client.addIdentities(settings.auth().identitiesOfUser(user));
                say(client, event.xid(), ErrorCode.OK, token);
            }
            case Negotiation.Failed(String why) -> failed(client, event.xid(), why);
        }
    }

    private void failed(Client client, int xid, String why) {
        if (settings.auth().forgivesSasl()) {
            say(client, xid, ErrorCode.OK, null);
            return;
        }
        boolean required = settings.auth().required().contains(SaslScheme.WORD);
        say(client, xid, required ? ErrorCode.SESSION_CLOSED_REQUIRE_AUTH : ErrorCode.AUTH_FAILED, null);
        clients.hangUp(client, HangUpReason.AUTH_FAILED, "session %s: %s".formatted(client.session(), why));
    }

    private void say(Client client, int xid, ErrorCode error, byte @Nullable [] token) {
        clients.say(client, new ServerMessage.Reply(xid, Zxid.ZERO, error, new Response.Token(token)));
    }
}
