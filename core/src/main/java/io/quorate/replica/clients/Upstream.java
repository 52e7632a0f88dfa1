package io.quorate.replica.clients;

import io.quorate.model.Identity;
import io.quorate.model.SessionId;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.PeerCapabilities;
import io.quorate.protocol.peer.PeerCapabilities.Feature;
import java.util.List;

/// Receives the requests that local state cannot answer. It represents the leader, which may be this server.
public interface Upstream {
    /// Whether the leader is another server.
    default boolean isRemote() {
        return false;
    }

    /// Whether requests reach the leader through an observer master.
    default boolean hasObserverMaster() {
        return false;
    }

    /// Whether there is a leader. If not, only {@link #revalidate} and {@link #touch} may be called.
    default boolean acceptsWrites() {
        return true;
    }

    /// Submits a write. {@link RequestPipeline#onCommit} is called when its txn is applied on this server.
    void write(SessionId session, int cxid, Request request, List<Identity> identities);

    /// Submits a sync. {@link RequestPipeline#onSyncsCompleted} is called when all txns that the leader had
    /// committed before are applied on this server. Syncs complete in the order of the calls.
    void sync(SessionId session, int cxid, Request request, List<Identity> identities);

    /// Submits a sync if this server leads, and a follower may have answered a write that `read` would miss.
    ///
    /// @return whether it has
    default boolean syncIfBehind(Request read) {
        return false;
    }

    /// Asks whether the session may be resumed here. {@link RequestPipeline#onRevalidated} is called with the result.
    void revalidate(SessionId session, int timeoutMillis);

    /// What the leader supports.
    PeerCapabilities announced();

    /// Whether the leader supports extension operations that write.
    default boolean supportsExtensions() {
        return announced().has(Feature.EXTENSIONS);
    }

    /// Whether the leader commits a {@link SessionMove} txn before a session resumes on another server. Such a leader
    /// also keeps a server's sessions when that server reconnects.
    default boolean logsSessionMoves() {
        return announced().has(Feature.LOGGED_SESSION_MOVES);
    }

    /// Records activity of the session, which postpones its expiry.
    void touch(SessionId session, int timeoutMillis);

    /// Whether this server is standalone, and has not expired the session. It then needs no confirmation.
    default boolean keepsAlone(SessionId session) {
        return false;
    }

    /// How long the leader keeps a session beyond its timeout; 0 if it does not confirm sessions.
    default int graceMillis() {
        return announced().graceMillis();
    }

    /// What a learner can rely on if its requests go this way.
    ///
    /// @param leaderTimeoutMillis 0 if the learner gets no heartbeats
    default PeerCapabilities capabilities(int leaderTimeoutMillis) {
        return new PeerCapabilities(announced().features(), 0, leaderTimeoutMillis, graceMillis())
                .with(Feature.FAILOVER, true);
    }

    /// Reports the touches so far. {@link RequestPipeline#onRenewed} is called when a quorum knows of them. Only for a
    /// leader with a grace.
    void renew();
}
