package io.quorate.replica.clients;

import io.quorate.model.Acl;
import io.quorate.model.EventType;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.operation.Announcement;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Effect;
import io.quorate.replica.HangUpReason;
import io.quorate.replica.Settings;
import io.quorate.replica.Survey;
import io.quorate.replica.state.Outbox;
import io.quorate.tree.Change;
import io.quorate.watch.Watches;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The clients that are connected to this server, and their watches.
final class ConnectedClients {
    private final Settings settings;
    private final Outbox outbox;
    private final AuditReporter audit;
    private final Map<ConnectionId, Client> byConnection = new HashMap<>();
    private final Map<SessionId, Client> bySession = new HashMap<>();
    private Watches watches;

    ConnectedClients(Settings settings, Outbox outbox, AuditReporter audit) {
        this.settings = settings;
        this.outbox = outbox;
        this.audit = audit;
        watches = new Watches(settings.seed());
    }

    int count() {
        return byConnection.size();
    }

    Watches watches() {
        return watches;
    }

    /// Lists all watches, for admin commands.
    List<Survey.Watch> watched() {
        List<Survey.Watch> watched = new ArrayList<>(watches.count());
        watches.forEach((watcher, path) -> {
            Client client = byConnection.get(new ConnectionId(watcher));
            if (client != null) {
                watched.add(new Survey.Watch(client.session(), path));
            }
        });
        return watched;
    }

    @Nullable
    Client at(ConnectionId connection) {
        return byConnection.get(connection);
    }

    @Nullable
    Client of(SessionId session) {
        return bySession.get(session);
    }

    boolean isHere(Client client) {
        return byConnection.get(client.connection()) == client;
    }

    void admit(Client client) {
        byConnection.put(client.connection(), client);
        bySession.put(client.session(), client);
    }

    void say(Client client, ServerMessage message) {
        outbox.emit(new Effect.Say(client.connection(), message));
    }

    void hangUp(Client client, HangUpReason reason, String detail) {
        outbox.emit(new Effect.HangUp(client.connection(), reason, detail));
        forget(client);
    }

    void forget(Client client) {
        endNegotiation(client);
        audit.left(client);
        byConnection.remove(client.connection());
        bySession.remove(client.session(), client);
        watches.drop(client.connection().value());
    }

    private void endNegotiation(Client client) {
        if (client.hasNegotiated()) {
            outbox.emit(new Effect.EndNegotiation(client.connection()));
        }
    }

    /// Closes all connections, so that the clients move to another server.
    void dismissAll() {
        byConnection.values().stream()
                .sorted(Comparator.comparingLong(client -> client.connection().value()))
                .forEach(client -> {
                    outbox.emit(new Effect.HangUp(
                            client.connection(), HangUpReason.NOT_SERVING, "the server has stopped serving"));
                    endNegotiation(client);
                });
        byConnection.clear();
        bySession.clear();
        watches = watches.another();
    }

    /// Sends watch events for a change to the watchers that have read permission.
    void fire(Change change, Zxid zxid) {
        if (watches.pathCount() == 0) {
            return;
        }
        List<ServerMessage.Notification> said = new ArrayList<>(2);
        Announcement.announce(change, watches, (watcher, type, path, acl) -> {
            Client client = byConnection.get(new ConnectionId(watcher));
            if (client != null && settings.auth().allows(acl, Acl.READ, client.identities())) {
                say(client, shared(said, type, path, zxid));
            }
        });
    }

    /// Returns the same instance for all watchers of an event, so that it is encoded only once.
    private static ServerMessage.Notification shared(
            List<ServerMessage.Notification> said, EventType type, String path, Zxid zxid) {
        for (ServerMessage.Notification notification : said) {
            if (notification.type() == type && notification.path().equals(path)) {
                return notification;
            }
        }
        ServerMessage.Notification notification = new ServerMessage.Notification(type, path, zxid);
        said.add(notification);
        return notification;
    }
}
