package io.quorate.simulation.history;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage.Notification;
import io.quorate.protocol.client.ServerMessage.Reply;
import io.quorate.simulation.reference.Reference;
import io.quorate.simulation.reference.WatchRegistration;
import io.quorate.simulation.reference.ZnodeVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks the requests that set, check, remove or restore watches, and tracks their effects.
final class WatchRequests {
    private final WatchChecker watchChecker;
    private final Reference reference;

    WatchRequests(WatchChecker watchChecker, Reference reference) {
        this.watchChecker = watchChecker;
        this.reference = reference;
    }

    /// Whether the reply depends only on the watches.
    boolean handles(Request request) {
        return request instanceof Request.WatchSelection || request instanceof Request.SetWatches;
    }

    @Nullable
    String problemWith(Request request, Reply reply) {
        ErrorCode expected = request instanceof Request.WatchSelection selection ? expected(selection) : ErrorCode.OK;
        return reply.error() == expected ? null : "expected " + expected;
    }

    private ErrorCode expected(Request.WatchSelection request) {
        String path = pathOrEmpty(request.path());
        return switch (request.op()) {
            case ADD_WATCH ->
                request.selector() < 0 || request.selector() > 1 ? ErrorCode.MARSHALLING_ERROR : ErrorCode.OK;
            case CHECK_WATCHES, REMOVE_WATCHES -> {
                if (request.selector() < 1 || request.selector() > 5) {
                    yield ErrorCode.MARSHALLING_ERROR;
                }
                yield watchChecker.has(path, modeOf(request.selector())) ? ErrorCode.OK : ErrorCode.NO_WATCHER;
            }
            default -> ErrorCode.UNIMPLEMENTED;
        };
    }

    /// A null path is treated as the empty path.
    private static String pathOrEmpty(@Nullable String path) {
        return path == null ? "" : path;
    }

    private static int modeOf(int selector) {
        return switch (selector) {
            case 1 -> WatchChecker.CHILD;
            case 2 -> WatchChecker.DATA;
            case 4 -> WatchChecker.PERSISTENT;
            case 5 -> WatchChecker.RECURSIVE;
            default -> WatchChecker.DATA | WatchChecker.CHILD | WatchChecker.PERSISTENT | WatchChecker.RECURSIVE;
        };
    }

    // ---- changes to the watches

    /// Adds or removes the watches that the server added or removed when it sent this reply.
    void updateWatches(Request request, Reply reply) {
        boolean ok = reply.error() == ErrorCode.OK;
        switch (request) {
            case Request.Watchable(var op, String path, boolean watch)
            when watch && path != null -> {
                switch (op) {
                    case EXISTS -> add(path, WatchChecker.DATA, ok || reply.error() == ErrorCode.NO_NODE);
                    case GET_DATA -> add(path, WatchChecker.DATA, ok);
                    case GET_CHILDREN, GET_CHILDREN2 -> add(path, WatchChecker.CHILD, ok);
                    default -> throw new IllegalArgumentException("this request sets no watch: " + request);
                }
            }
            case Request.FilteredList list
            when list.watch() && list.path() != null -> add(list.path(), WatchChecker.CHILD, ok);
            case Request.WatchSelection(var op, String asked, int selector)
            when ok -> {
                String path = pathOrEmpty(asked);
                switch (op) {
                    case ADD_WATCH ->
                        watchChecker.add(path, selector == 0 ? WatchChecker.PERSISTENT : WatchChecker.RECURSIVE);
                    case REMOVE_WATCHES -> watchChecker.remove(path, modeOf(selector));
                    default -> {
                        // checkWatches changes nothing.
                    }
                }
            }
            case Request.SetWatches setWatches when ok -> restore(setWatches, reply.zxid());
            default -> {
                // Not a watch request.
            }
        }
    }

    private void add(String path, int mode, boolean registered) {
        if (registered) {
            watchChecker.add(path, mode);
        }
    }

    private void restore(Request.SetWatches setWatches, Zxid at) {
        for (OneShotKind kind : OneShotKind.values()) {
            int mode = kind == OneShotKind.CHILD ? WatchChecker.CHILD : WatchChecker.DATA;
            kind.pathsIn(setWatches).forEach(path -> add(path, mode, missed(kind, path, setWatches, at) == null));
        }
        watchChecker.restorePersistent(setWatches);
    }

    // ---- missed events

    private enum OneShotKind {
        DATA,
        EXIST,
        CHILD;

        List<String> pathsIn(Request.SetWatches request) {
            return this == DATA ? request.data() : this == EXIST ? request.exist() : request.child();
        }
    }

    /// The two allowed event lists before the reply to setWatches. Both start with the events of one-shot
    /// watches. Persistent watches then get either every missed event or, if the server's history is too short,
    /// the events that the znodes' stats imply.
    List<List<Notification>> catchUps(Request.SetWatches setWatches, Zxid at, Predicate<List<Acl>> mayRead) {
        List<Notification> oneShot = oneShot(setWatches, at, mayRead);
        return List.of(
                concat(oneShot, watchChecker.missed(setWatches, at, mayRead)),
                concat(oneShot, eventsFromStats(setWatches, at, mayRead)));
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private List<Notification> eventsFromStats(Request.SetWatches setWatches, Zxid at, Predicate<List<Acl>> mayRead) {
        return WatchRegistration.eventsFromStats(setWatches, reference.at(at)).stream()
                .filter(event -> mayRead.test(event.acl()))
                .map(event -> new Notification(event.type(), event.path(), Zxid.UNKNOWN))
                .toList();
    }

    private List<Notification> oneShot(Request.SetWatches setWatches, Zxid at, Predicate<List<Acl>> mayRead) {
        List<Notification> expected = new ArrayList<>();
        for (OneShotKind kind : OneShotKind.values()) {
            for (String path : kind.pathsIn(setWatches)) {
                EventType missed = missed(kind, path, setWatches, at);
                ZnodeVersion znode = reference.at(at).findVisible(path);
                if (missed != null && (znode == null || mayRead.test(znode.acl()))) {
                    expected.add(new Notification(missed, path, Zxid.UNKNOWN));
                }
            }
        }
        return expected;
    }

    /// The event that a one-shot watch missed since the client's last zxid; null if there is none.
    private @Nullable EventType missed(OneShotKind kind, String path, Request.SetWatches setWatches, Zxid at) {
        ZnodeVersion znode = reference.at(at).findVisible(path);
        long since = setWatches.relativeZxid();
        if (znode == null) {
            return kind == OneShotKind.EXIST ? null : EventType.DELETED;
        }
        return switch (kind) {
            case DATA -> znode.stat().mzxid() > since ? EventType.DATA_CHANGED : null;
            case EXIST -> EventType.CREATED;
            case CHILD -> znode.stat().pzxid() > since ? EventType.CHILDREN_CHANGED : null;
        };
    }
}
