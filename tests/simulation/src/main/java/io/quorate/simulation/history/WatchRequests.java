package io.quorate.simulation.history;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage.Notification;
import io.quorate.protocol.client.ServerMessage.Reply;
import io.quorate.simulation.reference.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks the requests that set, check, remove or restore watches, and tracks their effects.
final class WatchRequests {
    private final Watching watching;
    private final Truth truth;

    WatchRequests(Watching watching, Truth truth) {
        this.watching = watching;
        this.truth = truth;
    }

    /// Whether the reply depends only on the watches.
    boolean isAbout(Request request) {
        return request instanceof Request.WatchSelection || request instanceof Request.SetWatches;
    }

    @Nullable
    String objection(Request request, Reply reply) {
        ErrorCode expected = request instanceof Request.WatchSelection selection ? expected(selection) : ErrorCode.OK;
        return reply.error() == expected ? null : "expected " + expected;
    }

    private ErrorCode expected(Request.WatchSelection request) {
        String path = named(request.path());
        return switch (request.op()) {
            case ADD_WATCH ->
                request.selector() < 0 || request.selector() > 1 ? ErrorCode.MARSHALLING_ERROR : ErrorCode.OK;
            case CHECK_WATCHES, REMOVE_WATCHES -> {
                if (request.selector() < 1 || request.selector() > 5) {
                    yield ErrorCode.MARSHALLING_ERROR;
                }
                yield watching.has(path, modeOf(request.selector())) ? ErrorCode.OK : ErrorCode.NO_WATCHER;
            }
            default -> ErrorCode.UNIMPLEMENTED;
        };
    }

    /// A null path is treated as the empty path.
    private static String named(@Nullable String path) {
        return path == null ? "" : path;
    }

    private static int modeOf(int selector) {
        return switch (selector) {
            case 1 -> Watching.CHILD;
            case 2 -> Watching.DATA;
            case 4 -> Watching.PERSISTENT;
            case 5 -> Watching.RECURSIVE;
            default -> Watching.DATA | Watching.CHILD | Watching.PERSISTENT | Watching.RECURSIVE;
        };
    }

    // ---- changes to the watches

    /// Adds or removes the watches that the server added or removed when it sent this reply.
    void leaveWatch(Request request, Reply reply) {
        boolean ok = reply.error() == ErrorCode.OK;
        switch (request) {
            case Request.Watchable(var op, String path, boolean watch)
            when watch && path != null -> {
                switch (op) {
                    case EXISTS -> add(path, Watching.DATA, ok || reply.error() == ErrorCode.NO_NODE);
                    case GET_DATA -> add(path, Watching.DATA, ok);
                    case GET_CHILDREN, GET_CHILDREN2 -> add(path, Watching.CHILD, ok);
                    default -> throw new IllegalArgumentException("this request sets no watch: " + request);
                }
            }
            case Request.FilteredList list
            when list.watch() && list.path() != null -> add(list.path(), Watching.CHILD, ok);
            case Request.WatchSelection(var op, String asked, int selector)
            when ok -> {
                String path = named(asked);
                switch (op) {
                    case ADD_WATCH -> watching.add(path, selector == 0 ? Watching.PERSISTENT : Watching.RECURSIVE);
                    case REMOVE_WATCHES -> watching.remove(path, modeOf(selector));
                    default -> {
                        // checkWatches changes nothing.
                    }
                }
            }
            case Request.SetWatches again when ok -> takeUp(again, reply.zxid());
            default -> {
                // Not a watch request.
            }
        }
    }

    private void add(String path, int mode, boolean registered) {
        if (registered) {
            watching.add(path, mode);
        }
    }

    private void takeUp(Request.SetWatches again, Zxid at) {
        for (String path : again.data()) {
            add(path, Watching.DATA, missed(Missable.DATA, path, again, at) == null);
        }
        for (String path : again.exist()) {
            add(path, Watching.DATA, missed(Missable.EXIST, path, again, at) == null);
        }
        for (String path : again.child()) {
            add(path, Watching.CHILD, missed(Missable.CHILD, path, again, at) == null);
        }
        watching.takeUpPersistent(again);
    }

    // ---- missed events

    private enum Missable {
        DATA,
        EXIST,
        CHILD
    }

    /// The two allowed event lists before the reply to setWatches. Both start with the events of one-shot
    /// watches. Persistent watches then get either every missed event or, if the server's history is too short,
    /// the events that the znodes' stats imply.
    List<List<Notification>> catchUps(Request.SetWatches again, Zxid at, Predicate<List<Acl>> mayRead) {
        List<Notification> oneShot = oneShot(again, at, mayRead);
        return List.of(
                concat(oneShot, watching.missed(again, at, mayRead)), concat(oneShot, stillSeen(again, at, mayRead)));
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private List<Notification> stillSeen(Request.SetWatches again, Zxid at, Predicate<List<Acl>> mayRead) {
        return truth.lastSeenBy(again, at).stream()
                .filter(event -> mayRead.test(event.acl()))
                .map(event -> new Notification(event.type(), event.path(), Zxid.UNKNOWN))
                .toList();
    }

    private List<Notification> oneShot(Request.SetWatches again, Zxid at, Predicate<List<Acl>> mayRead) {
        List<Notification> expected = new ArrayList<>();
        again.data().forEach(path -> catchUp(Missable.DATA, path, again, at, mayRead, expected));
        again.exist().forEach(path -> catchUp(Missable.EXIST, path, again, at, mayRead, expected));
        again.child().forEach(path -> catchUp(Missable.CHILD, path, again, at, mayRead, expected));
        return expected;
    }

    private void catchUp(
            Missable kind,
            String path,
            Request.SetWatches again,
            Zxid at,
            Predicate<List<Acl>> mayRead,
            List<Notification> expected) {
        EventType missed = missed(kind, path, again, at);
        Entry znode = truth.find(path, at);
        if (missed != null && (znode == null || mayRead.test(znode.acl()))) {
            expected.add(new Notification(missed, path, Zxid.UNKNOWN));
        }
    }

    /// The event that a one-shot watch missed since the client's last zxid; null if there is none.
    private @Nullable EventType missed(Missable kind, String path, Request.SetWatches again, Zxid at) {
        Entry znode = truth.find(path, at);
        long since = again.relativeZxid();
        if (znode == null) {
            return kind == Missable.EXIST ? null : EventType.DELETED;
        }
        return switch (kind) {
            case DATA -> znode.stat().mzxid() > since ? EventType.DATA_CHANGED : null;
            case EXIST -> EventType.CREATED;
            case CHILD -> znode.stat().pzxid() > since ? EventType.CHILDREN_CHANGED : null;
        };
    }
}
