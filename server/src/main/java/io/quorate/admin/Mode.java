package io.quorate.admin;

import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Status;
import java.util.List;
import java.util.Locale;

/// The names of a server's role, as ZooKeeper prints them and tools parse them.
public final class Mode {
    public static final List<String> ALL =
            List.of("leader", "follower", "observer", "standalone", "read-only", "looking");

    private Mode() {}

    public static String of(Status status) {
        if (status.standalone()) {
            return "standalone";
        }
        if (status.readOnly()) {
            return "read-only";
        }
        return switch (status.state()) {
            case LEADING -> "leader";
            case FOLLOWING -> "follower";
            case OBSERVING -> "observer";
            case LOOKING -> "looking";
        };
    }

    public static String peerState(Status status) {
        String state = status.state().name().toLowerCase(Locale.ROOT);
        return status.state() == ServerState.LOOKING ? state : state + " - " + status.phase();
    }
}
