package io.quorate.simulation.world;

import io.quorate.model.Zxid;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;
import java.util.function.Consumer;

/// Forwards each call to several listeners, in order.
public record CompositeListener(List<SimulationListener> all) implements SimulationListener {
    private void each(Consumer<SimulationListener> call) {
        all.forEach(call);
    }

    @Override
    public void started(ServerView server, Recovered recovered) {
        each(listener -> listener.started(server, recovered));
    }

    @Override
    public void stopped(ServerView server, String why, boolean powerLost) {
        each(listener -> listener.stopped(server, why, powerLost));
    }

    @Override
    public void damaged(ServerView server, String what) {
        each(listener -> listener.damaged(server, what));
    }

    @Override
    public void configured(ServerView server, EnsembleConfig config) {
        each(listener -> listener.configured(server, config));
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        each(listener -> listener.stepped(server, event, effects));
    }

    @Override
    public void stored(ServerView server, Event answer) {
        each(listener -> listener.stored(server, answer));
    }

    @Override
    public void filesChanged(ServerView server, Zxid newestSnapshot) {
        each(listener -> listener.filesChanged(server, newestSnapshot));
    }

    @Override
    public void faultsEnded() {
        each(SimulationListener::faultsEnded);
    }

    @Override
    public void ended(Iterable<? extends ServerView> servers) {
        each(listener -> listener.ended(servers));
    }
}
