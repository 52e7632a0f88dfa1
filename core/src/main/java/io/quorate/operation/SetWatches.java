package io.quorate.operation;

import io.quorate.model.Acl;
import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.tree.Change;
import io.quorate.tree.RecentChanges;
import io.quorate.tree.Znode;
import io.quorate.watch.Watches;
import io.quorate.watch.Watches.Kind;
import java.util.ArrayList;
import java.util.List;

/// setWatches, setWatches2: a reconnected client restores its watches, and sends the last zxid that it has
/// seen. A one-shot watch that would have fired since then fires now, with a notification that has no zxid.
///
/// Unlike in ZooKeeper, persistent watches also get their missed events, one by one, if {@link RecentChanges}
/// still has them. Otherwise they get only the events that the watched znode's stat implies, and the client
/// must reread the subtree.
final class SetWatches {
    private final Request.SetWatches request;
    private final Caller caller;
    private final long watcher;
    private final ReadContext context;
    private final List<ServerMessage.Notification> missedEvents = new ArrayList<>();

    private SetWatches(Request.SetWatches request, Caller caller, ReadContext context) {
        this.request = request;
        this.caller = caller;
        this.watcher = caller.watcher();
        this.context = context;
    }

    static OperationResult read(Request.SetWatches request, Caller caller, ReadContext context) {
        return new SetWatches(request, caller, context).restoreAll();
    }

    private OperationResult restoreAll() {
        request.data().forEach(this::restoreDataWatch);
        request.exist().forEach(this::restoreExistWatch);
        request.child().forEach(this::restoreChildWatch);
        addPersistentWatches(context.watches());
        RecentChanges recent = context.recent();
        if (recent.isEnabled() && recent.hasAllAfter(request.relativeZxid())) {
            replay(recent.after(request.relativeZxid()));
        } else if (recent.isEnabled()) {
            request.persistent().forEach(path -> inferMissedEvents(path, true));
            request.persistentRecursive().forEach(path -> inferMissedEvents(path, false));
        }
        return new OperationResult(ErrorCode.OK, new Response.Empty(), List.copyOf(missedEvents));
    }

    private void restoreDataWatch(String path) {
        Znode znode = context.find(path);
        if (znode == null) {
            addDeletedEvent(path);
        } else if (mayHaveMissed(znode.stat().mzxid())) {
            addEvent(EventType.DATA_CHANGED, path, znode);
        } else {
            context.watches().add(watcher, path, Kind.DATA);
        }
    }

    private void restoreExistWatch(String path) {
        Znode znode = context.find(path);
        if (znode != null) {
            addEvent(EventType.CREATED, path, znode);
        } else {
            context.watches().add(watcher, path, Kind.DATA);
        }
    }

    private void restoreChildWatch(String path) {
        Znode znode = context.find(path);
        if (znode == null) {
            addDeletedEvent(path);
        } else if (mayHaveMissed(znode.stat().pzxid())) {
            addEvent(EventType.CHILDREN_CHANGED, path, znode);
        } else {
            context.watches().add(watcher, path, Kind.CHILD);
        }
    }

    private void addPersistentWatches(Watches watches) {
        request.persistent().forEach(path -> watches.add(watcher, path, Kind.PERSISTENT));
        request.persistentRecursive().forEach(path -> watches.add(watcher, path, Kind.PERSISTENT_RECURSIVE));
    }

    /// Replays the missed changes against the client's persistent watches.
    private void replay(List<Change> missed) {
        Watches persistentOnly = context.watches().emptyCopy();
        addPersistentWatches(persistentOnly);
        for (Change change : missed) {
            persistentOnly.fire(change.type(), change.path(), (ignored, type, path) -> {
                if (context.settings().allows(change.aclFor(type), Acl.READ, caller.identities())) {
                    missedEvents.add(new ServerMessage.Notification(type, path, Zxid.UNKNOWN));
                }
            });
        }
    }

    /// Whether the client may have missed a change at `zxid`.
    private boolean mayHaveMissed(long zxid) {
        return zxid > request.relativeZxid() || context.recent().wasRestoredAfter(request.relativeZxid());
    }

    /// Infers the missed events of a persistent watch from the znode's current stat.
    private void inferMissedEvents(String path, boolean withChildren) {
        Znode znode = context.find(path);
        if (znode == null) {
            addDeletedEvent(path);
            return;
        }
        long seen = request.relativeZxid();
        boolean restored = context.recent().wasRestoredAfter(seen);
        if (znode.stat().czxid() > seen) {
            addEvent(EventType.CREATED, path, znode);
        } else if (mayHaveMissed(znode.stat().mzxid())) {
            addEvent(EventType.DATA_CHANGED, path, znode);
        }
        if (withChildren
                && (restored
                        || znode.stat().pzxid() > Math.max(seen, znode.stat().czxid()))) {
            addEvent(EventType.CHILDREN_CHANGED, path, znode);
        }
    }

    /// As with any event, a client without read permission is not notified, and its one-shot watch is consumed.
    private void addEvent(EventType type, String path, Znode znode) {
        if (context.allows(znode, Acl.READ, caller)) {
            missedEvents.add(new ServerMessage.Notification(type, path, Zxid.UNKNOWN));
        }
    }

    /// Needs no permission, since the ACL was deleted with the znode.
    private void addDeletedEvent(String path) {
        missedEvents.add(new ServerMessage.Notification(EventType.DELETED, path, Zxid.UNKNOWN));
    }
}
