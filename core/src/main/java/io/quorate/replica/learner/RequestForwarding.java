package io.quorate.replica.learner;

import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.LinkId;
import io.quorate.replica.clients.Upstream;
import io.quorate.session.TouchTable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Forwards the requests of a learner's clients and observers to the leader, and routes the replies back. Session
/// touches are collected for the next ping reply.
public final class RequestForwarding implements Upstream {
    /// The origin of requests from this server's own clients. No real link has this id.
    public static final LinkId HERE = new LinkId(0);

    /// A sync that the leader has answered. It completes when the txn `committed` is applied on this server.
    private record Synced(LinkId asker, Zxid committed) {}

    private final Consumer<PeerMessage.FromLearner> leader;
    private final TouchTable touched = new TouchTable();
    private final SessionMoves moves = new SessionMoves();

    /// The origins of the syncs that the leader has not answered, oldest first.
    private final ArrayDeque<LinkId> syncing = new ArrayDeque<>();

    private final ArrayDeque<Synced> syncs = new ArrayDeque<>();

    private boolean takesExtensions;

    public RequestForwarding(Consumer<PeerMessage.FromLearner> leader) {
        this.leader = leader;
    }

    /// Records whether the leader supports extension operations.
    public void extensions(boolean taken) {
        takesExtensions = taken;
    }

    @Override
    public boolean takesExtensions() {
        return takesExtensions;
    }

    @Override
    public boolean isElsewhere() {
        return true;
    }

    @Override
    public boolean takesWrites() {
        return true;
    }

    // ---- to the leader

    @Override
    public void write(SessionId session, int cxid, Request request, List<Identity> identities) {
        forward(HERE, new PeerMessage.Forward(session, cxid, request, identities));
    }

    @Override
    public void sync(SessionId session, int cxid, Request request, List<Identity> identities) {
        write(session, cxid, request, identities);
    }

    @Override
    public void revalidate(SessionId session, int timeoutMillis) {
        revalidate(HERE, new PeerMessage.Revalidate(session, timeoutMillis));
    }

    public void forward(LinkId asker, PeerMessage.Forward asked) {
        if (moves.keeps(asker, asked) || moves.isLate(asker, asked)) {
            return;
        }
        if (asked.request().op() == OpCode.SYNC) {
            syncing.add(asker);
        }
        leader.accept(asked);
    }

    public void revalidate(LinkId asker, PeerMessage.Revalidate asked) {
        moves.wantsToMove(asked.session(), asker);
        leader.accept(asked);
    }

    @Override
    public void touch(SessionId session, int timeoutMillis) {
        touched.touch(session, timeoutMillis);
    }

    /// The sessions touched since the last call, with their timeouts in milliseconds.
    public Map<SessionId, Integer> touched() {
        return touched.drain();
    }

    // ---- from the leader

    /// Forgets a closed session.
    public void forget(SessionId session) {
        moves.forget(session);
    }

    /// Handles the leader's reply to a revalidation, and forwards the requests that were held back for it.
    ///
    /// @return the origin of the revalidation
    public LinkId revalidated(SessionId session, boolean valid) {
        SessionMoves.Move move = moves.answered(session, valid);
        if (move == null) {
            return HERE;
        }
        move.kept().forEach(said -> forward(said.from(), said.asked()));
        return move.asker();
    }

    /// The leader has answered the oldest sync. It had committed all txns up to `committed` before.
    public void synced(Zxid committed) {
        LinkId asker = syncing.poll();
        if (asker != null) {
            syncs.add(new Synced(asker, committed));
        }
    }

    /// Removes the syncs that are complete once `applied` is applied, and returns their origins in order.
    public List<LinkId> syncsDone(Zxid applied) {
        List<LinkId> done = new ArrayList<>();
        while (!syncs.isEmpty() && syncs.getFirst().committed().isAtMost(applied)) {
            done.add(syncs.removeFirst().asker());
        }
        return done;
    }

    /// Removes the syncs that must complete before `next` is applied, and returns their origins in order.
    public List<LinkId> syncsDoneBefore(Zxid next) {
        List<LinkId> done = new ArrayList<>();
        while (!syncs.isEmpty() && next.isAfter(syncs.getFirst().committed())) {
            done.add(syncs.removeFirst().asker());
        }
        return done;
    }
}
