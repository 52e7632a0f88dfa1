package io.quorate.client;

import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The watches of this client by their full paths, to be restored on the next connection. Thread-safe.
final class WatchTable {
    /// The size of the paths in one request of {@link #restore}, which stays below the limit of a server.
    private static final int BATCH_BYTES = 128 * 1024;

    enum Kind {
        DATA,
        EXIST,
        CHILD,
        PERSISTENT,
        PERSISTENT_RECURSIVE
    }

    private final Map<Kind, Set<String>> paths = new EnumMap<>(Kind.class);

    synchronized void add(Kind kind, String path) {
        of(kind).add(path);
    }

    /// Processes an event of a server: removes the watches that it triggers once.
    ///
    /// @return whether there was a watch for it
    synchronized boolean fire(EventType type, String path) {
        boolean awaited = switch (type) {
            case CREATED, DATA_CHANGED -> forget(path, Kind.DATA, Kind.EXIST);
            case CHILDREN_CHANGED -> forget(path, Kind.CHILD);
            case DELETED -> forget(path, Kind.DATA, Kind.EXIST, Kind.CHILD);
        };
        return awaited
                || of(Kind.PERSISTENT).contains(path)
                || (type != EventType.CHILDREN_CHANGED && isBelowRecursive(path));
    }

    /// Removes the watches of a kind.
    ///
    /// @return the events for the listener; none if there was no such watch
    synchronized List<WatchEvent.Type> remove(WatchKind kind, String path) {
        List<WatchEvent.Type> gone = new ArrayList<>();
        boolean any = kind == WatchKind.ANY;
        if ((any || kind == WatchKind.CHILDREN) && of(Kind.CHILD).remove(path)) {
            gone.add(WatchEvent.Type.CHILD_WATCH_REMOVED);
        }
        if ((any || kind == WatchKind.DATA) && forget(path, Kind.DATA, Kind.EXIST)) {
            gone.add(WatchEvent.Type.DATA_WATCH_REMOVED);
        }
        boolean persistent =
                (any || kind == WatchKind.PERSISTENT) && of(Kind.PERSISTENT).remove(path);
        boolean recursive = (any || kind == WatchKind.PERSISTENT_RECURSIVE)
                && of(Kind.PERSISTENT_RECURSIVE).remove(path);
        if (persistent || recursive) {
            gone.add(WatchEvent.Type.PERSISTENT_WATCH_REMOVED);
        }
        return gone;
    }

    /// @return whether there was a watch of any of the kinds
    private boolean forget(String path, Kind... kinds) {
        boolean any = false;
        for (Kind kind : kinds) {
            any |= of(kind).remove(path);
        }
        return any;
    }

    /// Returns the requests that restore all watches on a new connection. The server uses `lastZxid` to find
    /// the events that this client has missed.
    synchronized List<Request.SetWatches> restore(long lastZxid) {
        List<Request.SetWatches> batches = new ArrayList<>();
        Map<Kind, List<String>> batch = new EnumMap<>(Kind.class);
        int bytes = 0;
        for (Kind kind : Kind.values()) {
            for (String path : of(kind)) {
                bytes += path.getBytes(StandardCharsets.UTF_8).length;
                batch.computeIfAbsent(kind, ignored -> new ArrayList<>()).add(path);
                if (bytes >= BATCH_BYTES) {
                    batches.add(request(lastZxid, batch));
                    batch = new EnumMap<>(Kind.class);
                    bytes = 0;
                }
            }
        }
        if (!batch.isEmpty()) {
            batches.add(request(lastZxid, batch));
        }
        return batches;
    }

    private static Request.SetWatches request(long lastZxid, Map<Kind, List<String>> batch) {
        boolean persistent = batch.containsKey(Kind.PERSISTENT) || batch.containsKey(Kind.PERSISTENT_RECURSIVE);
        return new Request.SetWatches(
                // Servers before 3.6 do not support SET_WATCHES2.
                persistent ? OpCode.SET_WATCHES2 : OpCode.SET_WATCHES,
                lastZxid,
                batch.getOrDefault(Kind.DATA, List.of()),
                batch.getOrDefault(Kind.EXIST, List.of()),
                batch.getOrDefault(Kind.CHILD, List.of()),
                batch.getOrDefault(Kind.PERSISTENT, List.of()),
                batch.getOrDefault(Kind.PERSISTENT_RECURSIVE, List.of()));
    }

    private Set<String> of(Kind kind) {
        return paths.computeIfAbsent(kind, ignored -> new HashSet<>());
    }

    private boolean isBelowRecursive(String path) {
        Set<String> recursive = of(Kind.PERSISTENT_RECURSIVE);
        String above = path;
        while (!recursive.contains(above)) {
            if (above.length() <= 1) {
                return false;
            }
            above = io.quorate.model.ZnodePath.parent(above);
        }
        return true;
    }
}
