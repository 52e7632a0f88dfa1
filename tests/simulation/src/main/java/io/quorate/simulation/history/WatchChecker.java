package io.quorate.simulation.history;

import io.quorate.model.Acl;
import io.quorate.model.EventType;
import io.quorate.model.ZnodePath;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage.Notification;
import io.quorate.simulation.reference.Change;
import io.quorate.simulation.report.Guarantee;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// The watches of one connection, and the events that the connection must receive.
///
/// It processes the same txns as the server, in order. So it knows which events must precede each reply, and
/// which event comes next.
final class WatchChecker {
    static final int DATA = 1;
    static final int CHILD = 1 << 1;
    static final int PERSISTENT = 1 << 2;
    static final int RECURSIVE = 1 << 3;

    private static final int IN_DATA_TABLE = DATA | PERSISTENT | RECURSIVE;
    private static final int IN_CHILD_TABLE = CHILD | PERSISTENT;

    /// @param acl the ACL that decides whether a client may receive the event
    private record ExpectedEvent(EventType type, String path, Zxid zxid, List<Acl> acl) {
        boolean is(Notification notification) {
            return type == notification.type() && path.equals(notification.path()) && zxid.equals(notification.zxid());
        }
    }

    private final ConnectionHistory connectionHistory;
    private final CommittedTxns commits;

    // Never iterated, so hash order cannot affect a run.
    private final Map<String, Integer> modes = new HashMap<>();
    private final ArrayDeque<ExpectedEvent> expected = new ArrayDeque<>();
    private int recursive;
    private int reached;

    WatchChecker(ConnectionHistory connectionHistory, CommittedTxns commits) {
        this.connectionHistory = connectionHistory;
        this.commits = commits;
    }

    // ---- the watches

    void add(String path, int mode) {
        set(path, modesOf(path) | mode);
    }

    void restorePersistent(Request.SetWatches setWatches) {
        setWatches.persistent().forEach(path -> add(path, PERSISTENT));
        setWatches.persistentRecursive().forEach(path -> add(path, RECURSIVE));
    }

    boolean has(String path, int mode) {
        return (modesOf(path) & mode) != 0;
    }

    void remove(String path, int mode) {
        set(path, modesOf(path) & ~mode);
    }

    private int modesOf(String path) {
        return modes.getOrDefault(path, 0);
    }

    private void set(String path, int after) {
        Integer before = after == 0 ? modes.remove(path) : modes.put(path, after);
        recursive += Integer.signum(after & RECURSIVE) - Integer.signum((before == null ? 0 : before) & RECURSIVE);
    }

    // ---- expected events

    /// Queues the events of all txns up to `zxid`.
    void advance(Zxid zxid) {
        int end = commits.countUpTo(zxid);
        if (modes.isEmpty()) {
            reached = Math.max(reached, end);
        }
        for (; reached < end; reached++) {
            CommittedTxns.Commit commit = commits.get(reached);
            for (Change change : commit.changes()) {
                changed(change, commit.zxid());
            }
        }
    }

    private void changed(Change change, Zxid zxid) {
        String path = change.path();
        switch (change.type()) {
            case CREATED -> {
                fire(EventType.CREATED, path, zxid, change.acl(), isDataWatched(path));
                remove(path, DATA);
                childrenChanged(change, zxid);
            }
            case DELETED -> {
                // A connection with both a data watch and a child watch gets one event.
                fire(EventType.DELETED, path, zxid, change.acl(), isDataWatched(path) || has(path, IN_CHILD_TABLE));
                remove(path, DATA | CHILD);
                childrenChanged(change, zxid);
            }
            case DATA_CHANGED -> {
                fire(EventType.DATA_CHANGED, path, zxid, change.acl(), isDataWatched(path));
                remove(path, DATA);
            }
            case CHILDREN_CHANGED ->
                throw new IllegalArgumentException("CHILDREN_CHANGED is derived, not a change: " + change);
        }
    }

    private void childrenChanged(Change change, Zxid zxid) {
        String parent = ZnodePath.parent(change.path());
        fire(EventType.CHILDREN_CHANGED, parent, zxid, change.parentAcl(), has(parent, IN_CHILD_TABLE));
        remove(parent, CHILD);
    }

    private boolean isDataWatched(String path) {
        if (has(path, IN_DATA_TABLE)) {
            return true;
        }
        String ancestor = path;
        while (recursive > 0 && ancestor.length() > 1) {
            ancestor = ZnodePath.parent(ancestor);
            if (has(ancestor, RECURSIVE)) {
                return true;
            }
        }
        return false;
    }

    private void fire(EventType type, String path, Zxid zxid, List<Acl> acl, boolean watched) {
        if (watched) {
            expected.add(new ExpectedEvent(type, path, zxid, acl));
        }
    }

    /// The events that the restored persistent watches missed while the client was disconnected.
    List<Notification> missed(Request.SetWatches setWatches, Zxid at, Predicate<List<Acl>> mayRead) {
        WatchChecker there = new WatchChecker(connectionHistory, commits);
        there.reached = commits.countUpTo(new Zxid(setWatches.relativeZxid()));
        there.restorePersistent(setWatches);
        there.advance(at);
        return there.expected.stream()
                .filter(event -> mayRead.test(event.acl()))
                .map(event -> new Notification(event.type(), event.path(), Zxid.UNKNOWN))
                .toList();
    }

    /// Checks a watch event that the client received.
    ///
    /// @param possiblyReadable whether the client may have had READ permission under an ACL
    /// @param certainlyReadable whether the client certainly had READ permission under an ACL
    void onEvent(
            Notification notification, Predicate<List<Acl>> possiblyReadable, Predicate<List<Acl>> certainlyReadable) {
        advance(notification.zxid());
        while (!expected.isEmpty() && !expected.getFirst().is(notification)) {
            checkMayBeMissing(expected.removeFirst(), certainlyReadable, notification);
        }
        ExpectedEvent next = expected.poll();
        if (next == null) {
            throw Guarantee.I_WATCH.violation(
                    "%s received %s without a matching watch", connectionHistory, notification);
        }
        if (!possiblyReadable.test(next.acl())) {
            throw Guarantee.I_WATCH.violation(
                    "%s received %s without READ permission in %s", connectionHistory, notification, next.acl());
        }
    }

    /// Called for a reply: all events up to its zxid must have arrived.
    void checkAllReceived(Predicate<List<Acl>> certainlyReadable, Object told) {
        while (!expected.isEmpty()) {
            checkMayBeMissing(expected.removeFirst(), certainlyReadable, told);
        }
    }

    /// An event may be missing only if the client may have lacked READ permission. The watch is consumed
    /// anyway.
    private void checkMayBeMissing(ExpectedEvent missing, Predicate<List<Acl>> certainlyReadable, Object told) {
        if (certainlyReadable.test(missing.acl())) {
            throw Guarantee.I_WATCH.violation(
                    "%s received %s, but missed the event %s for %s in txn %s",
                    connectionHistory, told, missing.type(), missing.path(), missing.zxid());
        }
    }
}
