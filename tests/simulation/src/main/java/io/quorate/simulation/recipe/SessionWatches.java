package io.quorate.simulation.recipe;

import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The watches of a session as the client library keeps them, for the kinds that the recipes use.
final class SessionWatches {
    private final Set<String> data = new TreeSet<>();
    private final Set<String> persistent = new TreeSet<>();
    private final Set<String> recursive = new TreeSet<>();

    void onReply(Request request, boolean isOk) {
        String path = request.path();
        if (path == null) {
            return;
        }
        if (request.op() == OpCode.REMOVE_WATCHES) {
            data.remove(path);
            persistent.remove(path);
            recursive.remove(path);
        } else if (request instanceof Request.WatchSelection(OpCode _, String _, int mode) && isOk) {
            (mode == 0 ? persistent : recursive).add(path);
        } else if (request instanceof Request.Watchable read && read.watch() && isOk) {
            data.add(path);
        }
    }

    /// @return whether there was a watch for the event
    boolean fire(EventType type, String path) {
        return type != EventType.CHILDREN_CHANGED
                && (data.remove(path)
                        || persistent.contains(path)
                        || recursive.stream().anyMatch(top -> (path + "/").startsWith(top + "/")));
    }

    boolean isEmpty() {
        return data.isEmpty() && persistent.isEmpty() && recursive.isEmpty();
    }

    Request restore(Zxid lastSeen) {
        return new Request.SetWatches(
                OpCode.SET_WATCHES2,
                lastSeen.value(),
                List.copyOf(data),
                List.of(),
                List.of(),
                List.copyOf(persistent),
                List.copyOf(recursive));
    }

    @Override
    public String toString() {
        return data + ", persistent " + persistent + ", recursive " + recursive;
    }
}
