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
    private final List<ServerMessage.Notification> catchUp = new ArrayList<>();

    private SetWatches(Request.SetWatches request, Caller caller, ReadContext context) {
        this.request = request;
        this.caller = caller;
        this.watcher = caller.watcher();
        this.context = context;
    }

    static Answer read(Request.SetWatches request, Caller caller, ReadContext context) {
        return new SetWatches(request, caller, context).set();
    }

    private Answer set() {
        request.data().forEach(this::setData);
        request.exist().forEach(this::setExist);
        request.child().forEach(this::setChild);
        setPersistent(context.watches());
        RecentChanges recent = context.recent();
        if (recent.areKept() && recent.reachBackTo(request.relativeZxid())) {
            tellAgain(recent.after(request.relativeZxid()));
        } else if (recent.areKept()) {
            request.persistent().forEach(path -> lookAt(path, true));
            request.persistentRecursive().forEach(path -> lookAt(path, false));
        }
        return new Answer(ErrorCode.OK, new Response.Empty(), List.copyOf(catchUp));
    }

    private void setData(String path) {
        Znode znode = context.find(path);
        if (znode == null) {
            sayDeleted(path);
        } else if (isNews(znode.stat().mzxid())) {
            say(EventType.DATA_CHANGED, path, znode);
        } else {
            context.watches().add(watcher, path, Kind.DATA);
        }
    }

    private void setExist(String path) {
        Znode znode = context.find(path);
        if (znode != null) {
            say(EventType.CREATED, path, znode);
        } else {
            context.watches().add(watcher, path, Kind.DATA);
        }
    }

    private void setChild(String path) {
        Znode znode = context.find(path);
        if (znode == null) {
            sayDeleted(path);
        } else if (isNews(znode.stat().pzxid())) {
            say(EventType.CHILDREN_CHANGED, path, znode);
        } else {
            context.watches().add(watcher, path, Kind.CHILD);
        }
    }

    private void setPersistent(Watches watches) {
        request.persistent().forEach(path -> watches.add(watcher, path, Kind.PERSISTENT));
        request.persistentRecursive().forEach(path -> watches.add(watcher, path, Kind.PERSISTENT_RECURSIVE));
    }

    /// Replays the missed changes against the client's persistent watches.
    private void tellAgain(List<Change> missed) {
        Watches wereHere = context.watches().another();
        setPersistent(wereHere);
        for (Change change : missed) {
            Announcement.announce(change, wereHere, (ignored, type, path, acl) -> {
                if (context.settings().allows(acl, Acl.READ, caller.identities())) {
                    catchUp.add(new ServerMessage.Notification(type, path, Zxid.UNKNOWN));
                }
            });
        }
    }

    /// Whether the client may have missed a change at `zxid`.
    private boolean isNews(long zxid) {
        return zxid > request.relativeZxid() || context.recent().areRewrittenAfter(request.relativeZxid());
    }

    /// Infers the missed events of a persistent watch from the znode's current stat.
    private void lookAt(String path, boolean withChildren) {
        Znode znode = context.find(path);
        if (znode == null) {
            sayDeleted(path);
            return;
        }
        long seen = request.relativeZxid();
        boolean rewritten = context.recent().areRewrittenAfter(seen);
        if (znode.stat().czxid() > seen) {
            say(EventType.CREATED, path, znode);
        } else if (isNews(znode.stat().mzxid())) {
            say(EventType.DATA_CHANGED, path, znode);
        }
        if (withChildren
                && (rewritten
                        || znode.stat().pzxid() > Math.max(seen, znode.stat().czxid()))) {
            say(EventType.CHILDREN_CHANGED, path, znode);
        }
    }

    /// As with any event, a client without read permission is not notified, and its one-shot watch is consumed.
    private void say(EventType type, String path, Znode znode) {
        if (context.allows(znode, Acl.READ, caller)) {
            catchUp.add(new ServerMessage.Notification(type, path, Zxid.UNKNOWN));
        }
    }

    /// Needs no permission, since the ACL was deleted with the znode.
    private void sayDeleted(String path) {
        catchUp.add(new ServerMessage.Notification(EventType.DELETED, path, Zxid.UNKNOWN));
    }
}
