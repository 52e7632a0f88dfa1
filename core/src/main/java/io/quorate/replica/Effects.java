package io.quorate.replica;

import io.quorate.protocol.client.EventRun;
import io.quorate.protocol.client.WatchEvents;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Collects the effects of one or more steps, in order.
public final class Effects {
    private List<Effect> all = new ArrayList<>();
    private @Nullable WatchEvents watchEvents;

    public void add(Effect effect) {
        all.add(effect);
    }

    /// Where the next watch event is to be added.
    public WatchEvents watchEvents() {
        WatchEvents open = watchEvents;
        if (open == null || open.isFull()) {
            open = new WatchEvents();
            watchEvents = open;
            all.add(new Effect.WatchesFired(open));
        }
        return open;
    }

    /// Returns the collected effects and empties this collection.
    public List<Effect> drainPacked() {
        List<Effect> drained = all;
        all = new ArrayList<>(drained.size());
        watchEvents = null;
        return drained;
    }

    /// Like {@link #drainPacked}, but each watch event for each client is an {@link Effect.SendToClient}, and there
    /// is no {@link Effect.Packed}. For runtimes with few watchers.
    public List<Effect> drain() {
        if (watchEvents == null) {
            return drainPacked();
        }
        List<Effect> unpacked = new ArrayList<>();
        for (Effect effect : drainPacked()) {
            if (effect instanceof Effect.SendEvents(ConnectionId connection, EventRun run)) {
                run.notifications().forEach(event -> unpacked.add(new Effect.SendToClient(connection, event)));
            } else if (!(effect instanceof Effect.Packed)) {
                unpacked.add(effect);
            }
        }
        return unpacked;
    }
}
