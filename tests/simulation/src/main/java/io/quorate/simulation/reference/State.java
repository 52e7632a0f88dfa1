package io.quorate.simulation.reference;

import io.quorate.model.SessionId;
import io.quorate.model.ZnodePath;
import io.quorate.model.Zxid;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/// A view of the tree and the sessions after one txn. Cheap to create, and not affected by later commits.
public final class State {
    private final VersionStore store;
    private final Zxid zxid;

    State(VersionStore store, Zxid zxid) {
        this.store = store;
        this.zxid = zxid;
    }

    public Zxid zxid() {
        return zxid;
    }

    public @Nullable ZnodeVersion find(String path) {
        return store.find(path, zxid.value());
    }

    /// The znode that clients see at a path, including the virtual znodes under `/keeper`.
    public @Nullable ZnodeVersion findVisible(String path) {
        // The empty path is an alias of the root.
        ZnodeVersion entry = find(path.isEmpty() ? ZnodePath.ROOT : path);
        return entry == null ? Features.find(path) : entry;
    }

    /// Each session with its timeout in milliseconds.
    public SortedMap<SessionId, Integer> sessions() {
        return store.sessions.at(zxid.value(), Collections.emptySortedMap());
    }

    /// Whether a txn has closed the session.
    boolean hasEnded(SessionId session) {
        return store.ends.getOrDefault(session, Long.MAX_VALUE) <= zxid.value();
    }

    /// The paths of the ephemerals of a session, sorted.
    public List<String> ephemeralsOf(SessionId session) {
        return store.ephemeralsOf(session, zxid.value());
    }

    /// The paths of all containers, sorted.
    public List<String> containers() {
        return store.containers.at(zxid.value(), List.of());
    }

    /// The paths of all TTL znodes, sorted.
    public List<String> ttls() {
        return store.ttls.at(zxid.value(), List.of());
    }

    /// The tree digest, as in a `TxnDigest`.
    public long digest() {
        return store.digests.at(zxid.value(), 0L);
    }

    /// Every path, parents before children. Walks the whole tree.
    public List<String> paths() {
        return below(ZnodePath.ROOT);
    }

    /// A path and those of all its descendants; empty if there is no such znode.
    List<String> below(String top) {
        List<String> paths = new ArrayList<>();
        Deque<String> waiting = new ArrayDeque<>();
        waiting.push(top);
        while (!waiting.isEmpty()) {
            String path = waiting.pop();
            ZnodeVersion entry = find(path);
            if (entry != null) {
                paths.add(path);
                entry.children().reversed().forEach(name -> waiting.push(ZnodePath.child(path, name)));
            }
        }
        return paths;
    }

    @Override
    public String toString() {
        return "State[" + zxid + "]";
    }
}
