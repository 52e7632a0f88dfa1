package io.quorate.replica.roles;

import io.quorate.model.Identity;
import io.quorate.model.Invariant;
import io.quorate.model.SessionId;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.NewSessions;
import io.quorate.replica.Settings;
import io.quorate.replica.clients.RequestPipeline;
import io.quorate.replica.clients.Upstream;
import io.quorate.replica.state.Outbox;
import io.quorate.session.LocalSessions;
import java.util.List;

/// The role that serves read-only clients while the election continues.
///
/// The replicated state does not change: new sessions are local, and writes and syncs are rejected. All
/// connections are closed when a leader is found, so that clients reconnect in read-write mode.
public final class ReadOnly implements Role, Upstream {
    private final Settings settings;
    private final LocalSessions localSessions;
    private final Outbox outbox;
    private final RequestPipeline pipeline;
    private final Looking looking;

    ReadOnly(Settings settings, LocalSessions localSessions, Outbox outbox, RequestPipeline pipeline, Looking looking) {
        this.settings = settings;
        this.localSessions = localSessions;
        this.outbox = outbox;
        this.pipeline = pipeline;
        this.looking = looking;
    }

    @Override
    public Role enter() {
        outbox.emit(new Effect.StateChanged(ServerState.LOOKING, "looking - read-only"));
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
        if (settings.service().newSessions() == NewSessions.GLOBAL) {
            // Local sessions are disabled, so they exist only in read-only mode.
            localSessions.clear();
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
    public boolean isRemote() {
        return false;
    }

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
    public boolean supportsExtensions() {
        return true;
    }

    @Override
    public boolean logsSessionMoves() {
        return false;
    }

    @Override
    public void touch(SessionId session, int timeoutMillis) {
        // There is no leader to track global sessions.
    }

    @Override
    public int graceMillis() {
        return 0;
    }

    @Override
    public void renew() {
        throw Invariant.violation("no leader to confirm sessions");
    }
}
