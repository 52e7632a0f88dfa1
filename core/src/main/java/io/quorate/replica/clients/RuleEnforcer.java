package io.quorate.replica.clients;

import io.quorate.model.SessionId;
import io.quorate.replica.DisconnectReason;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.context.ServerContext;
import io.quorate.replica.fairness.ClientNames;
import io.quorate.replica.fairness.ClientRule;
import io.quorate.replica.fairness.ClientRule.Action;
import io.quorate.replica.fairness.FairQueue;
import io.quorate.replica.step.ReplicaClock;
import io.quorate.tree.Znode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Applies the operator's {@link ClientRule rules} to the clients of this server, except its own connections.
///
/// A request beyond a limit is served, and then its connection pauses. So a limited client's requests wait in its own
/// memory, and take nothing of the server's limits on requests in flight.
///
/// The socket of a paused client is still read, to see whether it is alive. Only new bytes renew its session, so
/// the waiting requests of a dead client do not keep the session alive.
final class RuleEnforcer {
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final int MAX_REFUSED_SESSIONS = 10_000;

    private static final class Enforced {
        final ClientRule rule;
        long count;

        /// Until when the requests so far use up the rate. Up to a second of unused rate allows a burst.
        long usedUntilNanos = Long.MIN_VALUE;

        Enforced(ClientRule rule) {
            this.rule = rule;
        }
    }

    private final ServerContext context;
    private final ReplicaClock clock;
    private final ConnectedClients clients;
    private final Consumer<SessionId> sessionCloser;

    private Map<ClientRule, Enforced> rules = Map.of();
    private final Map<String, List<Enforced>> byClient = new HashMap<>();

    /// A login follows the handshake. Without this, each attempt to reconnect would keep such a session alive.
    private final LinkedHashMap<SessionId, String> refusedSessions = new LinkedHashMap<>();

    private long loadedZxid;
    private long nextEndMillis = Long.MAX_VALUE;

    RuleEnforcer(ServerContext context, ConnectedClients clients, Consumer<SessionId> sessionCloser) {
        this.context = context;
        this.clients = clients;
        this.sessionCloser = sessionCloser;
        clock = context.clock();
    }

    /// Adopts changed rules. Only while serving, as the tree may be uncommitted otherwise.
    void refresh() {
        Znode znode = context.history().tree().find(ClientRule.PATH);
        long zxid = znode == null ? 0 : znode.storedStat().mzxid();
        if (zxid == loadedZxid && clock.wallMillis() < nextEndMillis) {
            return;
        }
        loadedZxid = zxid;
        if (znode != null && !ClientRule.isFromOperator(znode.acl(), znode.stat())) {
            context.outbox()
                    .warn("Ignored %s, which any client may have written. Set rules with quorate clients"
                            .formatted(ClientRule.PATH));
        }
        Map<ClientRule, Enforced> former = rules;
        load(former);
        for (ConnectedClient client : clients.all()) {
            Enforced close = client.isInternal() ? null : find(client, Action.CLOSE);
            if (close != null && !former.containsKey(close.rule) && client.isOpen()) {
                close.count++;
                sessionCloser.accept(client.session());
            }
            closeIfRefused(client);
        }
    }

    private void load(Map<ClientRule, Enforced> former) {
        rules = new LinkedHashMap<>();
        byClient.clear();
        nextEndMillis = Long.MAX_VALUE;
        for (ClientRule rule : ClientRule.in(context.history().tree())) {
            Enforced enforced = former.getOrDefault(rule, new Enforced(rule));
            if (!rule.hasEnded(clock.wallMillis()) && rules.putIfAbsent(rule, enforced) == null) {
                byClient.computeIfAbsent(rule.client(), ignored -> new ArrayList<>())
                        .add(enforced);
                nextEndMillis = rule.untilMillis() == 0 ? nextEndMillis : Math.min(nextEndMillis, rule.untilMillis());
            }
        }
        refusedSessions.values().removeIf(name -> find(name, Action.REFUSE) == null);
    }

    private @Nullable Enforced find(ConnectedClient client, Action action) {
        for (String name : client.ruleNames(context.settings().auth())) {
            Enforced enforced = find(name, action);
            if (enforced != null) {
                return enforced;
            }
        }
        return null;
    }

    private @Nullable Enforced find(@Nullable String client, Action action) {
        for (Enforced enforced : byClient.getOrDefault(client, List.of())) {
            if (enforced.rule.action() == action) {
                return enforced;
            }
        }
        return null;
    }

    /// Closes the connection of a refused client before it creates or resumes a session, and returns whether it did.
    boolean rejects(Event.ClientHandshake handshake) {
        if (byClient.isEmpty() || handshake.internal()) {
            return false;
        }
        SessionId session = handshake.request().session();
        String name = isCutOff(session) ? ClientNames.ofSession(session) : refusedSessions.get(session);
        if (name == null) {
            var auth = context.settings().auth();
            var certificate = auth.identitiesOf(handshake.subject());
            name = certificate.isEmpty()
                    ? ClientNames.ofAddress(handshake.address())
                    : ClientNames.of(certificate, auth);
        }
        Enforced refusal = find(name, Action.REFUSE);
        if (refusal != null) {
            refusal.count++;
            context.outbox()
                    .emit(new Effect.CloseConnection(
                            handshake.connection(), DisconnectReason.OPERATOR, name + " is refused"));
        }
        return refusal != null;
    }

    /// Once the session has expired, its client must get through to learn that.
    private boolean isCutOff(SessionId session) {
        return find(ClientNames.ofSession(session), Action.REFUSE) != null
                && context.history().tree().sessions().containsKey(session);
    }

    /// Call when the client's name may have changed.
    void closeIfRefused(@Nullable ConnectedClient client) {
        if (byClient.isEmpty() || client == null || client.isInternal() || !clients.isConnected(client)) {
            return;
        }
        if (isCutOff(client.session())) {
            clients.refuse(client, DisconnectReason.OPERATOR, "its session is cut off, and will expire");
            return;
        }
        Enforced refusal = find(client, Action.REFUSE);
        if (refusal != null) {
            refusal.count++;
            refusedSessions.put(client.session(), refusal.rule.client());
            if (refusedSessions.size() > MAX_REFUSED_SESSIONS) {
                refusedSessions.pollFirstEntry();
            }
            clients.refuse(client, DisconnectReason.OPERATOR, refusal.rule.client() + " is refused");
        }
    }

    /// Counts a request or a handshake against the client's limits.
    void count(@Nullable ConnectedClient client) {
        if (byClient.isEmpty() || client == null || client.isInternal()) {
            return;
        }
        for (String name : client.ruleNames(context.settings().auth())) {
            for (Enforced enforced : byClient.getOrDefault(name, List.of())) {
                if (enforced.rule.perSecond() > 0) {
                    count(client, enforced);
                }
            }
        }
    }

    private void count(ConnectedClient client, Enforced limit) {
        long now = clock.nowNanos();
        long next = Math.max(limit.usedUntilNanos, now - SECOND_NANOS) + SECOND_NANOS / limit.rule.perSecond();
        if (next <= now) {
            limit.usedUntilNanos = next;
            return;
        }
        limit.count++;
        // A silent client may be dead, or may not ping before it has its replies. Either way its backlog must end.
        long leftNanos = client.timeoutNanos() / 3 - (client.isOpen() ? now - client.lastRequestNanos() : 0);
        if (limit.rule.action() == Action.LIMIT && leftNanos > 0) {
            long pauseNanos =
                    Math.min(Math.min(next - now, leftNanos), FairQueue.maxDelayNanos(client.timeoutMillis()));
            limit.usedUntilNanos = Math.max(limit.usedUntilNanos, now + pauseNanos);
            context.outbox().emit(new Effect.PauseReading(client.connection(), now + pauseNanos));
        }
    }

    Map<ClientRule, Long> counts() {
        Map<ClientRule, Long> counts = new LinkedHashMap<>();
        rules.forEach((rule, enforced) -> counts.put(rule, enforced.count));
        return counts;
    }
}
