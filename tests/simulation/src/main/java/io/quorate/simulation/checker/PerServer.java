package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import java.util.List;
import java.util.function.Function;

/// Runs a checker that looks at only one server: each server gets its own instance at its first step. An instance sees
/// steps, stops and the end of the run.
public final class PerServer<T extends SimulationListener> implements SimulationListener {
    private final ByServer<T> checkers = new ByServer<>();
    private final Function<ServerId, T> factory;
    private final boolean survivesRestarts;

    private PerServer(Function<ServerId, T> factory, boolean survivesRestarts) {
        this.factory = factory;
        this.survivesRestarts = survivesRestarts;
    }

    public static <T extends SimulationListener> PerServer<T> untilItStops(Function<ServerId, T> factory) {
        return new PerServer<>(factory, false);
    }

    static <T extends SimulationListener> PerServer<T> acrossRestarts(Function<ServerId, T> factory) {
        return new PerServer<>(factory, true);
    }

    T of(ServerView server) {
        T checker = checkers.get(server.id());
        if (checker == null) {
            checker = factory.apply(server.id());
            checkers.put(server.id(), checker);
        }
        return checker;
    }

    @Override
    public void stopped(ServerView server, String why, boolean powerLost) {
        if (survivesRestarts) {
            of(server).stopped(server, why, powerLost);
        } else {
            checkers.remove(server.id());
        }
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        of(server).stepped(server, event, effects);
    }

    @Override
    public void ended(Iterable<? extends ServerView> servers) {
        servers.forEach(server -> of(server).ended(List.of(server)));
    }
}
