package io.quorate.client;

import io.quorate.model.OpCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.MalformedException;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;

/// Processes what a server sends on an established session: passes each reply to its call and each event to the
/// listener. Used by the session's thread only.
final class ReplyHandler {
    private final CallQueue calls;
    private final WatchTable watches;
    private final Session.Listener listener;
    private final Runnable refused;

    private volatile long lastZxid;

    /// @param refused runs when a server rejects the credentials
    ReplyHandler(CallQueue calls, WatchTable watches, Session.Listener listener, Runnable refused) {
        this.calls = calls;
        this.watches = watches;
        this.listener = listener;
        this.refused = refused;
    }

    /// The newest zxid that this client has seen; it connects to no server that is behind.
    long lastZxid() {
        return lastZxid;
    }

    /// @throws MalformedException if the frame is invalid or out of order
    void onFrame(JuteReader frame) {
        var reply = new ClientCodec.ReplyFrame(frame.readInt(), new Zxid(frame.readLong()), frame.readInt(), frame);
        if (reply.errorCode() == Failure.SESSION_CLOSED_REQUIRE_AUTH.code()) {
            listener.onLoginRequired();
        }
        switch (reply.xid()) {
            case ClientCodec.NOTIFICATION_XID -> fired(ClientCodec.readNotification(reply.zxid(), reply.body()));
            case ClientCodec.PING_XID, CallQueue.SET_WATCHES_XID -> {}
            case ClientCodec.AUTH_XID -> authenticated(reply.errorCode());
            default -> answered(reply);
        }
    }

    private void fired(ServerMessage.Notification event) {
        if (watches.fire(event.type(), event.path())) {
            listener.onNotification(event);
        }
    }

    private void authenticated(int errorCode) {
        Call credential = calls.credentialAnswered();
        if (errorCode != 0) {
            refused.run();
        } else if (credential != null) {
            credential.answer().complete(new Response.Empty());
        }
    }

    private void answered(ClientCodec.ReplyFrame reply) {
        Call call = calls.answered(reply.xid());
        try {
            complete(call, reply);
        } catch (RuntimeException | Error e) {
            // The write may have been applied, as after any lost reply.
            call.fail(Failure.CONNECTION_LOSS, "this client could not process the reply");
            throw e;
        }
    }

    private void complete(Call call, ClientCodec.ReplyFrame reply) {
        lastZxid = Math.max(lastZxid, reply.zxid().value());
        remember(call.request(), reply.errorCode());
        if (reply.errorCode() != 0) {
            call.answer()
                    .completeExceptionally(RequestException.ofReply(reply.errorCode(), call.request(), call.path()));
            return;
        }
        try {
            call.answer().complete(ClientCodec.readResponse(call.request().op(), reply.body()));
        } catch (MalformedException e) {
            call.fail(Failure.MARSHALLING_ERROR, e.getMessage());
        }
    }

    /// Registers a watch that the server has set.
    private void remember(Request request, int errorCode) {
        if (request instanceof Request.Watchable(OpCode op, String path, boolean watch) && watch && path != null) {
            if (errorCode == 0) {
                boolean children = op == OpCode.GET_CHILDREN || op == OpCode.GET_CHILDREN2;
                watches.add(children ? WatchTable.Kind.CHILD : WatchTable.Kind.DATA, path);
            } else if (op == OpCode.EXISTS && errorCode == Failure.NO_NODE.code()) {
                watches.add(WatchTable.Kind.EXIST, path);
            }
        } else if (request instanceof Request.WatchSelection(OpCode op, String path, int mode)
                && op == OpCode.ADD_WATCH
                && errorCode == 0
                && path != null) {
            boolean one = mode == PersistentWatch.PERSISTENT.mode();
            watches.add(one ? WatchTable.Kind.PERSISTENT : WatchTable.Kind.PERSISTENT_RECURSIVE, path);
        }
    }
}
