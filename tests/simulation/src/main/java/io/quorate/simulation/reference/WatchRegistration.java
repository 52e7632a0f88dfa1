package io.quorate.simulation.reference;

import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Computes how requests change the watches of a connection.
public final class WatchRegistration {
    private static final int PERSISTENT = 0;

    private WatchRegistration() {}

    /// The watches that a request sets, given its result. For setWatches, see {@link #restore}. As in
    /// ZooKeeper, a multiRead sets no watches.
    public static List<Watch> setBy(Request request, ErrorCode error) {
        return switch (request) {
            case Request.Watchable(OpCode op, String path, boolean watch)
            when watch && path != null && (error == ErrorCode.OK || watchesMissingZnode(op, error)) ->
                List.of(new Watch(kindOf(op), path));
            case Request.FilteredList list
            when list.watch() && list.path() != null && error == ErrorCode.OK ->
                List.of(new Watch(WatchKind.CHILD, list.path()));
            case Request.WatchSelection(OpCode op, String path, int mode)
            when op == OpCode.ADD_WATCH && error == ErrorCode.OK ->
                List.of(new Watch(
                        mode == PERSISTENT ? WatchKind.PERSISTENT : WatchKind.PERSISTENT_RECURSIVE,
                        path == null ? "" : path));
            default -> List.of();
        };
    }

    private static boolean watchesMissingZnode(OpCode op, ErrorCode error) {
        return op == OpCode.EXISTS && error == ErrorCode.NO_NODE;
    }

    private static WatchKind kindOf(OpCode op) {
        return switch (op) {
            case EXISTS -> WatchKind.EXIST;
            case GET_DATA -> WatchKind.DATA;
            default -> WatchKind.CHILD;
        };
    }

    /// Whether a watch matches the watcher type of checkWatches or removeWatches: 1 children, 2 data, 3 any, 4
    /// persistent, 5 persistent recursive.
    public static boolean selects(int selector, WatchKind kind) {
        return switch (selector) {
            case 1 -> kind == WatchKind.CHILD;
            case 2 -> kind == WatchKind.DATA || kind == WatchKind.EXIST;
            case 3 -> true;
            case 4 -> kind == WatchKind.PERSISTENT;
            case 5 -> kind == WatchKind.PERSISTENT_RECURSIVE;
            default -> false;
        };
    }

    /// Adds the watches of setWatches to `watches`, except for the one-shot watches that have missed an event.
    ///
    /// @return those events, in order
    public static List<WatchEvent> restore(Request.SetWatches request, State state, Set<Watch> watches) {
        List<Watch> oneShot = new ArrayList<>();
        request.data().forEach(path -> oneShot.add(new Watch(WatchKind.DATA, path)));
        request.exist().forEach(path -> oneShot.add(new Watch(WatchKind.EXIST, path)));
        request.child().forEach(path -> oneShot.add(new Watch(WatchKind.CHILD, path)));
        List<WatchEvent> events = new ArrayList<>();
        for (Watch watch : oneShot) {
            ZnodeVersion entry = state.findVisible(watch.path());
            EventType missed = missedEvent(watch.kind(), entry, request.relativeZxid());
            if (missed == null) {
                watches.add(watch);
            } else {
                events.add(new WatchEvent(missed, watch.path(), entry == null ? List.of() : entry.acl()));
            }
        }
        watches.addAll(persistentIn(request));
        return events;
    }

    /// The event that a one-shot watch has missed since the zxid `seen`; null if there is none.
    private static @Nullable EventType missedEvent(WatchKind kind, @Nullable ZnodeVersion entry, long seen) {
        if (entry == null) {
            return kind == WatchKind.EXIST ? null : EventType.DELETED;
        }
        return switch (kind) {
            case EXIST -> EventType.CREATED;
            case CHILD -> entry.stat().pzxid() > seen ? EventType.CHILDREN_CHANGED : null;
            default -> entry.stat().mzxid() > seen ? EventType.DATA_CHANGED : null;
        };
    }

    /// The persistent watches of setWatches, recursive or not.
    private static Set<Watch> persistentIn(Request.SetWatches request) {
        Set<Watch> watches = new LinkedHashSet<>();
        request.persistent().forEach(path -> watches.add(new Watch(WatchKind.PERSISTENT, path)));
        request.persistentRecursive().forEach(path -> watches.add(new Watch(WatchKind.PERSISTENT_RECURSIVE, path)));
        return watches;
    }
}
