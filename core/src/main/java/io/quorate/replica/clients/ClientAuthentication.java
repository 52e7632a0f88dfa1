package io.quorate.replica.clients;

import io.quorate.auth.Authentication;
import io.quorate.auth.DigestScheme;
import io.quorate.auth.SaslScheme;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.Zxid;
import io.quorate.model.users.User;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.replica.DisconnectReason;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.SaslOutcome;
import io.quorate.replica.Settings;
import io.quorate.replica.step.Outbox;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Authenticates clients by auth packets or SASL. Both take effect immediately, even before earlier requests have
/// been executed.
final class ClientAuthentication {
    private static final byte[] EMPTY_TOKEN = {};

    /// The limit for one connection. The identities are forwarded with each write, and the leader closes the link
    /// if they reach twice this size.
    private static final int MAX_IDENTITY_BYTES = 512 << 10;

    private final Settings settings;
    private final Outbox outbox;
    private final ConnectedClients clients;
    private final UserLogins users;

    ClientAuthentication(Settings settings, Outbox outbox, ConnectedClients clients, UserLogins users) {
        this.users = users;
        this.settings = settings;
        this.outbox = outbox;
        this.clients = clients;
    }

    /// Checks that the client has the required authentication. If not, sends an error and closes the connection.
    boolean checkAuthenticated(ConnectedClient client, int xid) {
        // A browser can give the console a password, but no certificate or Kerberos ticket.
        if (settings.auth().admits(client.identities())
                || (client.isInternal() && client.identities().contains(Identity.SUPER))) {
            return true;
        }
        clients.send(client, ServerMessage.Reply.failed(xid, Zxid.ZERO, ErrorCode.SESSION_CLOSED_REQUIRE_AUTH));
        clients.refuse(
                client,
                DisconnectReason.AUTH_MISSING,
                "it must log in with one of %s (see enforce.auth.schemes, sessionRequireClientSASLAuth and hardened)"
                        .formatted(new TreeSet<>(settings.auth().required())));
        return false;
    }

    void authenticate(ConnectedClient client, int xid, Request.Auth auth) {
        switch (settings.auth().authenticate(auth.scheme(), auth.credentials(), client.address())) {
            case Authentication.Accepted(var identities) -> {
                clients.addIdentities(client, identities);
                if (sizeBytes(client.identities()) > MAX_IDENTITY_BYTES) {
                    reject(client, xid, "its identities take more than %d bytes".formatted(MAX_IDENTITY_BYTES));
                } else {
                    clients.send(client, new ServerMessage.Reply(xid, Zxid.ZERO, ErrorCode.OK, new Response.Empty()));
                    users.onAuthenticated(client, auth);
                }
            }
            case Authentication.Astray(String reason) ->
                clients.refuse(client, DisconnectReason.WRONG_ENSEMBLE, reason);
            case Authentication.Refused(String reason) -> reject(client, xid, reason);
        }
    }

    private void reject(ConnectedClient client, int xid, String reason) {
        clients.send(client, ServerMessage.Reply.failed(xid, Zxid.ZERO, ErrorCode.AUTH_FAILED));
        clients.refuse(client, DisconnectReason.AUTH_FAILED, reason);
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
    void onSaslToken(ConnectedClient client, int xid, Request.Sasl request) {
        if (!settings.auth().takesSasl() && !users.isOn()) {
            failSasl(client, xid, "SASL is not configured on this server");
        } else if (client.isEvaluatingSasl()) {
            failSasl(client, xid, "a SASL token arrived before the previous one was answered");
        } else {
            client.setEvaluatingSasl(true);
            byte[] token = request.token();
            outbox.emit(new Effect.EvaluateSaslToken(
                    client.connection(), client.address(), xid, token == null ? EMPTY_TOKEN : token));
        }
    }

    void onSaslEvaluated(Event.SaslEvaluated event) {
        ConnectedClient client = clients.byConnection(event.connection());
        if (client == null) {
            return;
        }
        client.setEvaluatingSasl(false);
        switch (event.outcome()) {
            case SaslOutcome.Continued(var token) -> sendToken(client, event.xid(), ErrorCode.OK, token);
            case SaslOutcome.Authenticated(var token, String user) -> {
                clients.addIdentities(client, settings.auth().identitiesOfUser(user));
                users.onIdentified(client);
                sendToken(client, event.xid(), ErrorCode.OK, token);
            }
            case SaslOutcome.Proven(var token, Identity credential, var jaasUser) -> {
                if (jaasUser != null) {
                    clients.addIdentities(client, settings.auth().identitiesOfUser(jaasUser));
                } else if (users.isValid(credential)) {
                    // Not of the scheme sasl, whose names can have privileges. No password has this hash, and `auth`
                    // expands to it.
                    String id = User.nameIn(credential.id()) + ":" + User.SASL_HASH;
                    clients.addIdentities(client, List.of(new Identity(DigestScheme.NAME, id)));
                }
                users.accept(client, credential);
                users.onIdentified(client);
                sendToken(client, event.xid(), ErrorCode.OK, token);
            }
            case SaslOutcome.Failed(String reason) -> failSasl(client, event.xid(), reason);
        }
    }

    private void failSasl(ConnectedClient client, int xid, String reason) {
        if (settings.auth().forgivesSasl()) {
            sendToken(client, xid, ErrorCode.OK, null);
            return;
        }
        boolean required = settings.auth().required().contains(SaslScheme.NAME);
        sendToken(client, xid, required ? ErrorCode.SESSION_CLOSED_REQUIRE_AUTH : ErrorCode.AUTH_FAILED, null);
        clients.refuse(client, DisconnectReason.AUTH_FAILED, reason);
    }

    private void sendToken(ConnectedClient client, int xid, ErrorCode error, byte @Nullable [] token) {
        clients.send(client, new ServerMessage.Reply(xid, Zxid.ZERO, error, new Response.Token(token)));
    }
}
