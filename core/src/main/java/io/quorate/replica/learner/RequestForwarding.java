package io.quorate.replica.learner;

import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.PeerCapabilities;
import io.quorate.protocol.peer.PeerCapabilities.Feature;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.LinkId;
import io.quorate.replica.clients.Upstream;
import io.quorate.session.TouchTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Forwards the requests of a learner's clients and observers to the leader, and routes the replies back. Session
/// touches are collected for the next ping reply.
public final class RequestForwarding implements Upstream {
    /// The origin of requests from this server's own clients. No real link has this id.
    public static final LinkId LOCAL = new LinkId(0);

    /// A sync that the leader has answered. It completes when the txn `committed` is applied on this server.
    private record AnsweredSync(LinkId origin, Zxid committed) {}

    private final Consumer<PeerMessage.FromLearner> leader;
    private final TouchTable touched = new TouchTable();
    private final SessionMoves moves = new SessionMoves();

    /// The origins of the syncs that the leader has not answered, oldest first.
    private final ArrayDeque<LinkId> unansweredSyncs = new ArrayDeque<>();

    private final ArrayDeque<AnsweredSync> answeredSyncs = new ArrayDeque<>();

    /// The origins of the reports that the leader has not confirmed, oldest first.
    private final ArrayDeque<LinkId> unconfirmedReports = new ArrayDeque<>();

    private final PeerCapabilities announced;
    private final boolean hasObserverMaster;

    public RequestForwarding(
            Consumer<PeerMessage.FromLearner> leader, PeerCapabilities announced, boolean hasObserverMaster) {
        this.leader = leader;
        this.announced = announced;
        this.hasObserverMaster = hasObserverMaster;
    }

    @Override
    public boolean supportsExtensions() {
        return announced.has(Feature.EXTENSIONS);
    }

    @Override
    public boolean hasObserverMaster() {
        return hasObserverMaster;
    }

    @Override
    public int graceMillis() {
        return announced.graceMillis();
    }

    @Override
    public boolean logsSessionMoves() {
        return announced.has(Feature.LOGGED_SESSION_MOVES);
    }

    @Override
    public boolean isRemote() {
        return true;
    }

    @Override
    public boolean acceptsWrites() {
        return true;
    }

    // ---- to the leader

    @Override
    public void write(SessionId session, int cxid, Request request, List<Identity> identities) {
        forward(LOCAL, new PeerMessage.Forward(session, cxid, request, identities));
    }

    @Override
    public void sync(SessionId session, int cxid, Request request, List<Identity> identities) {
        write(session, cxid, request, identities);
    }

    @Override
    public void revalidate(SessionId session, int timeoutMillis) {
        revalidate(LOCAL, new PeerMessage.Revalidate(session, timeoutMillis));
    }

    public void forward(LinkId origin, PeerMessage.Forward packet) {
        if (moves.holdIfMoving(origin, packet) || moves.isStale(origin, packet)) {
            return;
        }
        if (packet.request().op() == OpCode.SYNC) {
            unansweredSyncs.add(origin);
        }
        leader.accept(packet);
    }

    public void revalidate(LinkId origin, PeerMessage.Revalidate packet) {
        moves.startMove(packet.session(), origin);
        leader.accept(packet);
    }

    @Override
    public void touch(SessionId session, int timeoutMillis) {
        touched.touch(session, timeoutMillis);
    }

    @Override
    public void renew() {
        renew(LOCAL);
    }

    public void renew(LinkId origin) {
        unconfirmedReports.add(origin);
        leader.accept(new PeerMessage.Renew(drainTouched()));
    }

    /// The sessions touched since the last call, with their timeouts in milliseconds.
    public Map<SessionId, Integer> drainTouched() {
        return touched.drain();
    }

    // ---- from the leader

    /// Forgets a closed session.
    public void onSessionClosed(SessionId session) {
        moves.onSessionClosed(session);
    }

    /// Handles the leader's reply to a revalidation, and forwards the requests that were held back for it.
    ///
    /// @return the origin of the revalidation
    public LinkId onRevalidated(SessionId session, boolean valid) {
        SessionMoves.Move move = moves.finishMove(session, valid);
        if (move == null) {
            return LOCAL;
        }
        move.heldRequests().forEach(held -> forward(held.from(), held.packet()));
        return move.origin();
    }

    /// The leader has confirmed the oldest report. Returns its origin; null if there was none.
    public @Nullable LinkId onRenewed() {
        return unconfirmedReports.poll();
    }

    /// The leader has answered the oldest sync. It had committed all txns up to `committed` before.
    public void onSyncReply(Zxid committed) {
        LinkId origin = unansweredSyncs.poll();
        if (origin != null) {
            answeredSyncs.add(new AnsweredSync(origin, committed));
        }
    }

    /// Removes the syncs that are complete once `applied` is applied, and returns their origins in order.
    public List<LinkId> completeSyncs(Zxid applied) {
        if (answeredSyncs.isEmpty()) {
            return List.of();
        }
        List<LinkId> done = new ArrayList<>();
        while (!answeredSyncs.isEmpty() && answeredSyncs.getFirst().committed().isAtMost(applied)) {
            done.add(answeredSyncs.removeFirst().origin());
        }
        return done;
    }

    /// Removes the syncs that must complete before `next` is applied, and returns their origins in order.
    public List<LinkId> completeSyncsBefore(Zxid next) {
        if (answeredSyncs.isEmpty()) {
            return List.of();
        }
        List<LinkId> done = new ArrayList<>();
        while (!answeredSyncs.isEmpty() && next.isAfter(answeredSyncs.getFirst().committed())) {
            done.add(answeredSyncs.removeFirst().origin());
        }
        return done;
    }
}
