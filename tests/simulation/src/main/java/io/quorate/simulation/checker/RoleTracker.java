package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.replica.Status;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import java.util.List;
import java.util.Objects;

/// Tracks each server's role before and after the current step. Reads a server's status only after a state
/// change, and until the server serves.
final class RoleTracker implements SimulationListener {
    private static final String BROADCAST = "broadcast";

    /// @param serving whether the server processes requests with a leader; it may hold them early in the broadcast
    ///     phase
    record Role(ServerState state, boolean broadcasting, boolean serving) {
        static final Role NONE = new Role(ServerState.LOOKING, false, false);

        boolean isLeading() {
            return broadcasting && state == ServerState.LEADING;
        }

        boolean isFollowing() {
            return broadcasting && state == ServerState.FOLLOWING;
        }
    }

    private final ByServer<Role> now = new ByServer<>();
    private final ByServer<Role> before = new ByServer<>();

    @Override
    public void started(ServerView server, Recovered recovered) {
        now.put(server.id(), Role.NONE);
        before.put(server.id(), Role.NONE);
    }

    @Override
    public void stopped(ServerView server, String why, boolean powerLost) {
        now.remove(server.id());
        before.remove(server.id());
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        if (now.get(server.id()) == null) {
            // A checker that begins with a recovery has not seen the running servers start.
            now.put(server.id(), roleOf(server));
        }
        Role role = now(server.id());
        before.put(server.id(), role);
        boolean mayHaveChanged = role.broadcasting() && !role.serving();
        for (Effect effect : effects) {
            mayHaveChanged |= effect instanceof Effect.StateChanged;
        }
        if (mayHaveChanged) {
            now.put(server.id(), roleOf(server));
        }
    }

    private static Role roleOf(ServerView server) {
        Status status = server.status();
        return new Role(status.state(), status.phase().equals(BROADCAST), status.serving());
    }

    Role now(ServerId server) {
        return Objects.requireNonNullElse(now.get(server), Role.NONE);
    }

    Role before(ServerId server) {
        return Objects.requireNonNullElse(before.get(server), Role.NONE);
    }

    /// Whether the server entered the broadcast phase in the current step.
    boolean hasEnteredBroadcast(ServerId server) {
        return now(server).broadcasting() && !before(server).broadcasting();
    }
}
