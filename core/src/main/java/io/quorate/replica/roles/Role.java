package io.quorate.replica.roles;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Event;
import io.quorate.replica.Status;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The current role of a server. State that belongs to a role is kept in it and discarded with it.
public sealed interface Role permits Looking, ReadOnly, Leading, Following {
    /// Starts the role. Returns the next role, or this one to stay in it.
    Role enter();

    /// Handles an event. Returns the next role, or this one to stay in it.
    Role step(Event event);

    /// Handles `event` if it is one of the packets that each write causes in the broadcast phase. Unlike {@link #step},
    /// this leaves the work that it enables to {@link #advance}, which does it once for many packets.
    ///
    /// @return false if the event must be passed to {@link #step}
    default boolean handleRoutine(Event event) {
        return false;
    }

    /// Does the work that the events so far have enabled. Returns the next role, or this one to stay in it.
    default Role advance() {
        return this;
    }

    /// Ends the role, closes its links, and holds or closes the client connections.
    void leave();

    /// When the role needs the next {@link Event.Tick}.
    long wakeAtNanos();

    /// The state that is reported to other servers and to operators.
    ServerState state();

    /// The learners that are connected to this server.
    default Status.Learners learners() {
        return Status.Learners.NONE;
    }

    /// The voters that keep up with the leader; empty if this server cannot know.
    default List<ServerId> inSync() {
        return List.of();
    }

    /// Asks for another leader.
    ///
    /// @param successor null for the most up-to-date follower, if this server is the leader
    /// @return why the request is refused, or null
    default @Nullable String requestHandOver(@Nullable ServerId successor) {
        return "this server has no leader";
    }

    /// `election`, `discovery`, `synchronization` or `broadcast`.
    String phase();

    /// Whether the role is in the broadcast phase, in which all applied txns are committed.
    default boolean isBroadcasting() {
        return false;
    }
}
