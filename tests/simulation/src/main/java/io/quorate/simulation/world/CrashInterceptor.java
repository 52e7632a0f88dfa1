package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Kills or isolates a server when it reaches a crash point. Each armed point triggers once.
final class CrashInterceptor implements Interceptor {
    /// A value for `moment`: isolate the server instead of killing it.
    static final int CUT_OFF = -1;

    private record Armed(CrashPoint point, int moment) {}

    private final World world;
    private final Map<ServerId, Armed> armed = new TreeMap<>();

    CrashInterceptor(World world) {
        this.world = world;
    }

    /// Replaces any point that was armed for the server before.
    ///
    /// @param moment 0: right before the point; 1: right after it; higher: a power failure during a later disk
    ///     operation
    void arm(ServerId server, CrashPoint point, int moment) {
        Armed replaced = armed.put(server, new Armed(point, moment));
        if (replaced != null) {
            skip(replaced);
        }
    }

    void disarm() {
        armed.values().forEach(this::skip);
        armed.clear();
    }

    private void skip(Armed unreached) {
        SkipReason.NOT_REACHED.count(world, unreached.moment() == CUT_OFF ? "cut at a point" : "crash at a point");
    }

    @Override
    public Decision effect(ServerView server, Effect effect) {
        Armed set = armed.get(server.id());
        return set == null || !set.point().isReachedBy(effect) ? Decision.PASS : crash(server, set);
    }

    @Override
    public Decision event(ServerView server, Event event) {
        Armed set = armed.get(server.id());
        return set == null || !set.point().isReachedBy(event) ? Decision.PASS : crash(server, set);
    }

    private Decision crash(ServerView server, Armed set) {
        armed.remove(server.id());
        if (set.moment() == CUT_OFF) {
            world.count("cut off at " + set.point());
            world.partition(List.of(world.machine(server.id())));
            return Decision.PASS;
        }
        String place = set.moment() == 0 ? "before" : set.moment() == 1 ? "after" : "on disk after";
        world.count("crash %s %s".formatted(place, set.point()));
        if (set.moment() > 1) {
            world.machine(server.id()).powerOffInOperation(set.moment() - 1);
            return Decision.PASS;
        }
        return set.moment() == 0 ? Decision.KILL_BEFORE : Decision.KILL_AFTER;
    }
}
