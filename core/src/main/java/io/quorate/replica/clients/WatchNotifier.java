package io.quorate.replica.clients;

import io.quorate.auth.Access;
import io.quorate.auth.AuthSettings;
import io.quorate.model.Acl;
import io.quorate.model.EventType;
import io.quorate.model.Zxid;
import io.quorate.model.users.Denial;
import io.quorate.model.users.Policy;
import io.quorate.protocol.client.EventRun;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.client.WatchEvents;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Effect;
import io.quorate.replica.step.Outbox;
import io.quorate.replica.step.ReplicaClock;
import io.quorate.tree.Change;
import io.quorate.watch.Watches;
import java.util.BitSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Sends the events of a change to the watchers that have read permission. All watchers get the same instance of an
/// event, and a watcher's further events become an {@link EventRun}.
final class WatchNotifier {
    /// A client's events since its last other message. It does not refer to them, so an idle client keeps none.
    static final class Run {
        private long block;
        private @Nullable BitSet selected;

        void end() {
            block = 0;
        }
    }

    private final AuthSettings auth;
    private final Outbox outbox;
    private final ReplicaClock clock;
    private final ConnectedClients clients;
    private final Consumer<Denial> denials;

    private WatchEvents events = new WatchEvents();

    /// The number of `events`, from 1.
    private long block;

    WatchNotifier(AuthSettings auth, Outbox outbox, ReplicaClock clock, ConnectedClients clients) {
        this.auth = auth;
        this.outbox = outbox;
        this.clock = clock;
        this.clients = clients;
        denials = denial -> outbox.emit(new Effect.Denied(denial));
    }

    void fire(Change change, Zxid zxid, Policy policy) {
        clients.watches().fire(change.type(), change.path(), new Watches.Delivery() {
            private @Nullable EventType lastType;
            private int index;

            @Override
            public void deliver(long watcher, EventType type, String path) {
                ConnectedClient client = clients.byConnection(new ConnectionId(watcher));
                if (client == null) {
                    return;
                }
                if (policy.refuses(path, false, client.identities(), denials)) {
                    client.markMissedEvents();
                } else if (Access.aclAllows(auth, policy, path, change.aclFor(type), Acl.READ, client.identities())) {
                    if (type != lastType) {
                        lastType = type;
                        index = add(new ServerMessage.Notification(type, path, zxid));
                    }
                    send(client, index);
                }
            }
        });
    }

    @SuppressWarnings("ReferenceEquality") // each instance is one block
    private int add(ServerMessage.Notification event) {
        WatchEvents open = outbox.watchEvents();
        if (open != events) {
            events = open;
            block++;
        }
        return open.add(event);
    }

    private void send(ConnectedClient client, int index) {
        events.countReceiver(index);
        Run run = client.eventRun();
        if (clock.nowNanos() > client.sendUntilNanos()) {
            clients.send(client, events.get(index));
        } else if (run.block != block) {
            clients.send(client, events.get(index));
            run.block = block;
            run.selected = null;
        } else {
            if (run.selected == null) {
                run.selected = new BitSet();
                outbox.emit(new Effect.SendEvents(client.connection(), new EventRun(events, run.selected)));
            }
            run.selected.set(index);
        }
    }
}
