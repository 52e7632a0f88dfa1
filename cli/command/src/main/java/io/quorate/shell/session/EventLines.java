package io.quorate.shell.session;

import io.quorate.client.WatchEvent;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Describes the events of one session, each on a line. Used by the event thread only.
final class EventLines {
    private final Supplier<String> server;

    /// Whether the user was told that there is no connection.
    private volatile boolean disconnected;

    /// @param server the name of the current server
    EventLines(Supplier<String> server) {
        this.server = server;
    }

    /// Records that the user was told that no server replies, so that the next connection is reported.
    void markDisconnectReported() {
        disconnected = true;
    }

    /// Returns null if the event need not be reported.
    @Nullable
    String describe(WatchEvent event) {
        return event.type() == WatchEvent.Type.NONE ? ofConnection(event.state()) : ofWatch(event);
    }

    private @Nullable String ofConnection(WatchEvent.State state) {
        boolean before = disconnected;
        disconnected = state == WatchEvent.State.DISCONNECTED;
        return switch (state) {
            case DISCONNECTED -> before ? null : "Connection lost. Reconnecting ...";
            case SYNC_CONNECTED -> before ? "Connected to " + server.get() + "." : null;
            case CONNECTED_READ_ONLY ->
                "Connected to " + server.get() + ", which is read-only: it is not part of a quorum.";
            case EXPIRED -> "Session expired: ephemerals and watches are gone. The next command reconnects.";
            case AUTH_FAILED ->
                "The server rejected the credentials and closed the session. `connect` opens a new one.";
            case CLOSED -> null;
        };
    }

    private static String ofWatch(WatchEvent event) {
        String path = String.valueOf(event.path());
        return "Watch: "
                + switch (event.type()) {
                    case NODE_CREATED -> path + " was created";
                    case NODE_DELETED -> path + " was deleted";
                    case NODE_DATA_CHANGED -> "the data of " + path + " changed";
                    case NODE_CHILDREN_CHANGED -> "the children of " + path + " changed";
                    case DATA_WATCH_REMOVED -> "no longer watching the data of " + path;
                    case CHILD_WATCH_REMOVED -> "no longer watching the children of " + path;
                    case PERSISTENT_WATCH_REMOVED -> "no longer watching " + path;
                    case NONE -> event.state().label();
                };
    }
}
