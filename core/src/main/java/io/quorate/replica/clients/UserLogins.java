package io.quorate.replica.clients;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.auth.Authentication;
import io.quorate.auth.DigestScheme;
import io.quorate.model.ErrorCode;
import io.quorate.model.Identity;
import io.quorate.model.Zxid;
import io.quorate.model.users.Policy;
import io.quorate.model.users.User;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.DisconnectReason;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LoginOutcome;
import io.quorate.replica.context.ServerContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Keeps the identities of connections in step with the {@link Policy}. Another thread checks each password, and the
/// requests behind a login wait for that.
final class UserLogins {
    /// After a change of the policy, so many logins of one connection are checked again.
    private static final int MAX_RECHECKS = 4;

    private final ServerContext context;
    private final ConnectedClients clients;

    /// The first request of each is the login that is being checked.
    private final Map<ConnectionId, List<Event.ClientRequest>> waiting = new HashMap<>();

    /// The last one that is known to be committed.
    private Policy policy = Policy.OFF;

    UserLogins(ServerContext context, ConnectedClients clients) {
        this.context = context;
        this.clients = clients;
    }

    /// Keeps the request if it is a login to check, or is behind one.
    boolean keeps(ConnectedClient client, Event.ClientRequest received) {
        List<Event.ClientRequest> kept = waiting.isEmpty() ? null : waiting.get(client.connection());
        if (kept != null) {
            return kept.add(received);
        }
        if (received.request() instanceof Request.Auth auth && check(client, claimOf(client, auth), true)) {
            waiting.put(client.connection(), new ArrayList<>(List.of(received)));
            return true;
        }
        return false;
    }

    private @Nullable Identity claimOf(ConnectedClient client, Request.Auth auth) {
        byte[] secret = auth.credentials();
        if (secret != null && User.SCHEME.equals(auth.scheme())) {
            return new Identity(User.SCHEME, new String(secret, UTF_8));
        }
        return policy.isOn()
                        && DigestScheme.NAME.equals(auth.scheme())
                        && context.settings().auth().authenticate(auth.scheme(), secret, client.address())
                                instanceof Authentication.Accepted(var identities)
                ? identities.getLast()
                : null;
    }

    private boolean check(ConnectedClient client, @Nullable Identity claim, boolean isAwaited) {
        User user = claim == null ? null : policy.user(User.nameIn(claim.id()));
        if (claim == null || (user == null && !claim.scheme().equals(User.SCHEME))) {
            return false;
        }
        context.outbox().emit(new Effect.CheckLogin(client.connection(), client.address(), claim, user, isAwaited));
        return true;
    }

    /// Returns the requests that have waited. The first is the login. If that is revoked, it is answered, and must not
    /// take effect: ACLs may name the password.
    List<Event.ClientRequest> onChecked(Event.LoginChecked checked) {
        List<Event.ClientRequest> kept = checked.wasAwaited() ? waiting.remove(checked.connection()) : null;
        ConnectedClient client = clients.byConnection(checked.connection());
        if (client != null) {
            switch (checked.outcome()) {
                case LoginOutcome.Proven(Identity credential) -> accept(client, credential);
                case LoginOutcome.Wrong() -> {
                    // Stock clients give up after a refusal, and some may have used the name before there was a user.
                }
                // After AUTH_FAILED, ZooKeeper's client stops without a further event, and Curator keeps its locks.
                case LoginOutcome.Revoked()
                when kept != null ->
                    clients.send(
                            client,
                            new ServerMessage.Reply(
                                    kept.getFirst().xid(), Zxid.ZERO, ErrorCode.OK, new Response.Empty()));
                case LoginOutcome.Revoked() ->
                    clients.refuse(client, DisconnectReason.AUTH_FAILED, "its password is revoked");
                case LoginOutcome.Throttled() ->
                    clients.refuse(client, DisconnectReason.AUTH_FAILED, "too many logins have failed");
            }
        }
        return kept == null ? List.of() : kept;
    }

    /// A credential that was revoked during its check gives nothing.
    void accept(ConnectedClient client, Identity credential) {
        clients.addIdentities(
                client,
                credential.equals(User.FILES) ? List.of(credential, Identity.SUPER) : policy.identitiesFor(credential));
    }

    /// Call when the client may have got a certificate or a login.
    void onIdentified(@Nullable ConnectedClient client) {
        if (client == null || !policy.isOn()) {
            return;
        }
        for (Identity identity : client.identities()) {
            Identity credential = policy.linkedTo(identity);
            if (credential != null) {
                accept(client, credential);
            }
        }
    }

    /// Call when an auth packet has taken effect. Its user may have been added since the packet arrived.
    void onAuthenticated(ConnectedClient client, Request.Auth auth) {
        Identity claim = DigestScheme.NAME.equals(auth.scheme()) ? claimOf(client, auth) : null;
        if (claim != null && client.identities().stream().noneMatch(one -> policy.userOf(one) != null)) {
            var _ = check(client, claim, false);
        }
    }

    boolean isOn() {
        return policy.isOn();
    }

    boolean isValid(Identity credential) {
        return policy.userOf(credential) != null;
    }

    /// Adopts a changed policy. Only while serving, as the tree may be uncommitted otherwise.
    @SuppressWarnings("ReferenceEquality") // the tree keeps the instance until its znode changes
    void refresh(Policy now) {
        Policy former = policy;
        if (now == former) {
            return;
        }
        policy = now;
        for (ConnectedClient client : clients.all()) {
            if (client.identities().stream().anyMatch(one -> former.userOf(one) != null && now.userOf(one) == null)) {
                onCredentialLost(client);
            } else {
                onIdentified(client);
                client.identities().stream()
                        .filter(one -> one.scheme().equals(DigestScheme.NAME)
                                && !one.id().endsWith(User.SASL_HASH))
                        .filter(one ->
                                !Objects.equals(former.user(User.nameIn(one.id())), now.user(User.nameIn(one.id()))))
                        .limit(MAX_RECHECKS)
                        .forEach(claim -> {
                            var _ = check(client, claim, false);
                        });
                if (client.hasMissedEvents() && now.allowsMoreThan(former, client.identities())) {
                    // Clients read again after a disconnect. Otherwise one that waits for a lock would wait for ever.
                    clients.refuse(client, DisconnectReason.OPERATOR, "it has missed events while it had no grant");
                }
            }
        }
    }

    /// Closing the session would pass its locks on while their holder still works.
    private void onCredentialLost(ConnectedClient client) {
        if ((policy.isOn() || client.identities().contains(Identity.SUPER)) && clients.isConnected(client)) {
            clients.refuse(client, DisconnectReason.OPERATOR, "its credential is revoked");
        }
    }
}
