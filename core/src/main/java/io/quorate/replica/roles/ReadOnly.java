package io.quorate.replica.roles;

import io.quorate.model.Identity;
import io.quorate.model.Invariant;
import io.quorate.model.SessionId;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.PeerCapabilities;
import io.quorate.protocol.peer.PeerCapabilities.Feature;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.NewSessions;
import io.quorate.replica.clients.RequestPipeline;
import io.quorate.replica.clients.Upstream;
import io.quorate.replica.context.ServerContext;
import java.util.List;

/// The role that serves read-only clients while the election continues.
///
/// The replicated state does not change: new sessions are local, and writes and syncs are rejected. All
/// connections are closed when a leader is found, so that clients reconnect in read-write mode.
public final class ReadOnly implements Role, Upstream {
    private final ServerContext context;
    private final RequestPipeline pipeline;
    private final Looking looking;

    ReadOnly(ServerContext context, RequestPipeline pipeline, Looking looking) {
        this.context = context;
        this.pipeline = pipeline;
        this.looking = looking;
    }

    @Override
    public Role enter() {
        context.outbox().emit(new Effect.StateChanged(ServerState.LOOKING, "looking - read-only"));
        // Held clients must reconnect to learn that the server is read-only.
        pipeline.close();
        pipeline.open(this);
        return this;
    }

    @Override
    public Role step(Event event) {
        Role next = looking.step(event);
        return next == looking ? this : next;
    }

    @Override
    public void leave() {
        pipeline.close();
        if (context.settings().service().newSessions() == NewSessions.GLOBAL) {
            // Local sessions are disabled, so they exist only in read-only mode.
            context.localSessions().clear();
        }
        looking.leave();
    }

    @Override
    public long wakeAtNanos() {
        return looking.wakeAtNanos();
    }

    @Override
    public ServerState state() {
        return ServerState.LOOKING;
    }

    @Override
    public String phase() {
        return looking.phase();
    }

    // ---- Upstream without a leader

    @Override
    public boolean acceptsWrites() {
        return false;
    }

    @Override
    public void write(SessionId session, int cxid, Request request, List<Identity> identities) {
        throw Invariant.violation("no leader for the write %s of session %s", request, session);
    }

    @Override
    public void sync(SessionId session, int cxid, Request request, List<Identity> identities) {
        throw Invariant.violation("no leader for the sync of session %s", session);
    }

    @Override
    public void revalidate(SessionId session, int timeoutMillis) {
        pipeline.onRevalidated(session, false);
    }

    /// Extension writes are rejected like all other writes, not treated as unknown operations.
    @Override
    public PeerCapabilities announced() {
        return PeerCapabilities.of(Feature.EXTENSIONS);
    }

    @Override
    public void touch(SessionId session, int timeoutMillis) {
        // There is no leader to track global sessions.
    }

    @Override
    public void renew() {
        throw Invariant.violation("no leader to confirm sessions");
    }
}
