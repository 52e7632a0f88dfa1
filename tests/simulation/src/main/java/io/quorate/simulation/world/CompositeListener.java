package io.quorate.simulation.world;

import io.quorate.model.Zxid;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// Forwards each call to several listeners, in order.
public class CompositeListener implements SimulationListener {
    /// A listener may replace the list while it is called.
    private final List<SimulationListener> all = new CopyOnWriteArrayList<>();

    public final void add(SimulationListener... listeners) {
        all.addAll(List.of(listeners));
    }

    public final void addFirst(SimulationListener listener) {
        all.addFirst(listener);
    }

    public final void clear() {
        all.clear();
    }

    @Override
    public void started(ServerView server, Recovered recovered) {
        all.forEach(listener -> listener.started(server, recovered));
    }

    @Override
    public void stopped(ServerView server, String why, boolean powerLost) {
        all.forEach(listener -> listener.stopped(server, why, powerLost));
    }

    @Override
    public void damaged(ServerView server, String what) {
        all.forEach(listener -> listener.damaged(server, what));
    }

    @Override
    public void configured(ServerView server, EnsembleConfig config) {
        all.forEach(listener -> listener.configured(server, config));
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        all.forEach(listener -> listener.stepped(server, event, effects));
    }

    @Override
    public void stored(ServerView server, Event answer) {
        all.forEach(listener -> listener.stored(server, answer));
    }

    @Override
    public void filesChanged(ServerView server, Zxid newestSnapshot) {
        all.forEach(listener -> listener.filesChanged(server, newestSnapshot));
    }

    @Override
    public void ended(Iterable<? extends ServerView> servers) {
        all.forEach(listener -> listener.ended(servers));
    }
}
