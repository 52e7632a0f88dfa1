package io.quorate.benchmark.survey;

import static io.quorate.benchmark.survey.Fixture.once;
import static io.quorate.benchmark.survey.OperationFeatures.each;
import static io.quorate.benchmark.survey.OperationFeatures.op;

import io.quorate.benchmark.load.Znodes;
import io.quorate.benchmark.survey.Feature.Operation;
import io.quorate.benchmark.survey.Feature.Size;
import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// The operations on watches, and each kind of watch firing. One firing is a write with all its events, and with the
/// requests that set one-time watches again.
final class WatchFeatures {
    private static final Size WATCHERS = new Size(5, "watchers");
    private static final Size WATCHES = new Size(100, "watches");

    /// The modes of addWatch.
    private static final int PERSISTENT = 0;

    private static final int RECURSIVE = 1;

    /// The types of checkWatches and removeWatches.
    private static final int DATA = 2;

    private static final int ANY = 3;

    private WatchFeatures() {}

    static Stream<Feature> all() {
        return OperationFeatures.withTls(Stream.concat(operations(), firings()));
    }

    private static Stream<Feature> operations() {
        return Stream.of(
                op(OpCode.GET_DATA, "-watch", WATCHES, f -> adding(f, WatchFeatures::watch, DATA)),
                op(OpCode.ADD_WATCH, "", WATCHES, f -> adding(f, path -> add(path, RECURSIVE), ANY)),
                op(OpCode.CHECK_WATCHES, "", WATCHES, f -> {
                    List<String> paths = f.children(f.size);
                    f.session.call(each(paths, WatchFeatures::watch));
                    return f.send(select(OpCode.CHECK_WATCHES, paths, DATA), Response.Empty.class, _ -> true);
                }),
                op(OpCode.REMOVE_WATCHES, "", WATCHES, f -> {
                    List<String> paths = f.children(f.size);
                    return () -> {
                        f.unmeasured(() -> f.session.call(each(paths, WatchFeatures::watch)));
                        return f.session
                                .call(select(OpCode.REMOVE_WATCHES, paths, DATA))
                                .size();
                    };
                }),
                op(OpCode.SET_WATCHES, "", WATCHES, f -> restoring(f, OpCode.SET_WATCHES)),
                op(OpCode.SET_WATCHES2, "", WATCHES, f -> restoring(f, OpCode.SET_WATCHES2)));
    }

    private static Stream<Feature> firings() {
        return Stream.of(
                new Feature("watch-data", WATCHERS, f -> {
                    String path = f.znode(0);
                    var change = new Change(watch(path), set(path), EventType.DATA_CHANGED, path);
                    return firing(f, f.sessions(f.size), change);
                }),
                new Feature("watch-exists", WATCHERS, f -> {
                    String path = f.root + "/znode";
                    var exists = new Request.Watchable(OpCode.EXISTS, path, true);
                    return firing(
                            f,
                            f.sessions(f.size),
                            new Change(exists, Znodes.create(path), EventType.CREATED, path),
                            new Change(exists, new Request.Delete(path, -1), EventType.DELETED, path));
                }),
                new Feature("watch-children", WATCHERS, f -> {
                    String path = f.root + "/znode";
                    var list = new Request.Watchable(OpCode.GET_CHILDREN, f.root, true);
                    return firing(
                            f,
                            f.sessions(f.size),
                            new Change(list, Znodes.create(path), EventType.CHILDREN_CHANGED, f.root),
                            new Change(list, new Request.Delete(path, -1), EventType.CHILDREN_CHANGED, f.root));
                }),
                new Feature("watch-persistent", WATCHERS, f -> {
                    String path = f.znode(0);
                    return lasting(f, f.sessions(f.size), add(path, PERSISTENT), path);
                }),
                new Feature(
                        "watch-recursive",
                        WATCHERS,
                        f -> lasting(f, f.sessions(f.size), add(f.root, RECURSIVE), f.znode(0))),
                new Feature("watch-recursive-others", new Size(200, "other watches"), f -> {
                    List<String> paths = f.children(f.size);
                    List<Session> watcher = f.sessions(1);
                    watcher.getFirst().call(each(paths, path -> add(path, RECURSIVE)));
                    return lasting(f, watcher, add(paths.getLast(), RECURSIVE), paths.getLast());
                }));
    }

    /// A write, the request that watches for it, and its event.
    private record Change(Request watch, Request write, EventType event, String path) {}

    private static Operation firing(Fixture f, List<Session> watchers, Change... changes) {
        return () -> {
            for (Change change : changes) {
                boolean missing = change.event == EventType.CREATED;
                for (Session watcher : watchers) {
                    watcher.call(List.of(change.watch), missing ? ErrorCode.NO_NODE : ErrorCode.OK);
                }
                f.session.call(change.write);
                for (Session watcher : watchers) {
                    watcher.expect(change.event, change.path);
                }
            }
            return changes.length;
        };
    }

    private static Operation lasting(Fixture f, List<Session> watchers, Request watch, String path) throws IOException {
        for (Session watcher : watchers) {
            watcher.call(watch);
        }
        return once(() -> {
            f.session.call(set(path));
            for (Session watcher : watchers) {
                watcher.expect(EventType.DATA_CHANGED, path);
            }
        });
    }

    /// The removal fails if a watch was not set.
    private static Operation adding(Fixture f, Function<String, Request> watch, int type) throws IOException {
        List<String> paths = f.children(f.size);
        List<Request> watches = each(paths, watch);
        return () -> {
            f.session.call(watches);
            f.unmeasured(() -> f.session.call(select(OpCode.REMOVE_WATCHES, paths, type)));
            return paths.size();
        };
    }

    /// One request that sets all watches, as after a reconnect. For setWatches2, they are recursive.
    private static Operation restoring(Fixture f, OpCode op) throws IOException {
        List<String> paths = f.children(f.size);
        List<String> none = List.of();
        long zxid = f.session.lastZxid().value();
        var request = op == OpCode.SET_WATCHES
                ? new Request.SetWatches(op, zxid, paths, none, none, none, none)
                : new Request.SetWatches(op, zxid, none, none, none, none, paths);
        return once(() -> {
            f.session.call(request);
            f.unmeasured(() -> f.session.call(select(OpCode.REMOVE_WATCHES, paths, ANY)));
        });
    }

    static Request watch(String path) {
        return new Request.Watchable(OpCode.GET_DATA, path, true);
    }

    private static Request add(String path, int mode) {
        return new Request.WatchSelection(OpCode.ADD_WATCH, path, mode);
    }

    private static List<Request> select(OpCode op, List<String> paths, int type) {
        return each(paths, path -> new Request.WatchSelection(op, path, type));
    }

    private static Request set(String path) {
        return Znodes.set(path, Znodes.CONTENT_BYTES).request();
    }
}
