package io.quorate.replica.broadcast;

import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.PeerMessage.Expiry;
import io.quorate.replica.Settings;
import io.quorate.replica.clients.RequestPipeline;
import io.quorate.replica.context.ServerContext;
import io.quorate.replica.history.History;
import io.quorate.replica.step.ReplicaClock;
import io.quorate.replica.synchronization.Learner;
import io.quorate.session.ExpiryTable;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The leader's part of confirming sessions. It copies the expiry times to the followers, and confirms a server's
/// report when a quorum has them. So the {@link Inheritance} of the next leader has every confirmed
/// renewal. The argument is in `docs/decisions/session-confirmation.md`.
public final class Renewals {
    /// @param from null for the leader's own clients
    private record Report(@Nullable Learner from, long round) {}

    private final Settings settings;
    private final History history;
    private final ReplicaClock clock;
    private final RequestPipeline pipeline;
    private final Collection<Learner> learners;
    private final PendingSyncs rounds;
    private final ExpiryTable table;
    private final GlobalSessions sessions;

    /// Null once the former leader's expiry times are applied.
    private @Nullable Inheritance inheritance;

    private Map<SessionId, Expiry> changes = new LinkedHashMap<>();
    private final ArrayDeque<Report> reports = new ArrayDeque<>();

    /// 0 until the epoch is established, and if sessions are not confirmed.
    private long epoch;

    private long quorumContactMillis;

    Renewals(ServerContext context, RequestPipeline pipeline, Collection<Learner> learners, PendingSyncs rounds) {
        settings = context.settings();
        history = context.history();
        inheritance = new Inheritance(context);
        clock = context.clock();
        table = context.expiries();
        this.pipeline = pipeline;
        this.learners = learners;
        this.rounds = rounds;
        sessions = new GlobalSessions(settings, context.localSessions(), clock, this::onExpiryChanged);
    }

    public GlobalSessions sessions() {
        return sessions;
    }

    // ---- from one leader to the next

    /// A follower sends its table before it acknowledges NEWLEADER, even if it has none.
    public void onExpiries(Learner learner, PeerMessage.Expiries packet) {
        learner.markKeepsExpiries();
        if (inheritance != null && learner.server() != null) {
            inheritance.add(learner.server(), packet);
        }
    }

    /// Starts the timeouts of all sessions. Call before a proposed configuration is activated, as the former leader
    /// may have confirmed renewals with a quorum of the old one.
    void start(long newEpoch) {
        epoch = settings.sessionGraceMillis() > 0 ? newEpoch : 0;
        quorumContactMillis = clock.nowMillis();
        history.tree().sessions().forEach(entry -> sessions.add(entry.getKey(), entry.getValue()));
        if (epoch > 0 && inheritance != null) {
            inheritance.start(table, sessions);
        } else {
            inheritance = null;
        }
        table.clear();
        inherit();
        // The followers get the whole table after UPTODATE, which must not wait behind a second copy.
        var _ = update();
    }

    private void inherit() {
        if (inheritance != null && inheritance.tryComplete(changes)) {
            inheritance = null;
        }
    }

    /// The learner has been sent UPTODATE.
    public void onUpToDate(Learner learner) {
        if (epoch > 0) {
            sendTo(learner, table.packets());
            inherit();
        }
    }

    // ---- during the epoch

    private void onExpiryChanged(SessionId session, long atMillis) {
        if (epoch > 0) {
            changes.put(session, new Expiry(atMillis, false));
            if (inheritance != null) {
                inheritance.onTouched(session);
            }
        }
    }

    void onSessionClosed(SessionId session) {
        if (inheritance != null) {
            inheritance.onTouched(session);
        }
        changes.remove(session);
        table.remove(session);
    }

    /// Tells the followers how much time has passed. Time without a quorum does not count for the next leader.
    public void onHeartbeat(long quorumContactNanos) {
        quorumContactMillis = Math.max(quorumContactMillis, TimeUnit.NANOSECONDS.toMillis(quorumContactNanos));
        if (!table.isEmpty() || !changes.isEmpty()) {
            publish();
        }
    }

    /// A follower that answers a later packet has all expiry times up to now.
    void publishChanges() {
        if (!changes.isEmpty()) {
            publish();
        }
    }

    private void publish() {
        List<PeerMessage.Expiries> packets = update();
        learners.forEach(learner -> sendTo(learner, packets));
    }

    /// Moves the changes to the own table, and returns the packets for its copies.
    private List<PeerMessage.Expiries> update() {
        if (epoch == 0) {
            return List.of();
        }
        List<PeerMessage.Expiries> packets = table.update(epoch, quorumContactMillis, changes);
        // Clearing takes as long as the map has ever been large, and at first it has all sessions.
        changes = new LinkedHashMap<>();
        return packets;
    }

    private void sendTo(Learner learner, List<PeerMessage.Expiries> packets) {
        if (learner.keepsExpiries()) {
            packets.forEach(packet -> learner.send(packet));
        }
    }

    public void onRenew(Learner learner, Map<SessionId, Integer> touched) {
        touched.forEach(sessions::touch);
        onReport(learner);
    }

    /// A server has reported all activity of its sessions so far.
    ///
    /// @param from null for the leader's own clients
    void onReport(@Nullable Learner from) {
        publishChanges();
        reports.add(new Report(from, rounds.requestRound()));
    }

    /// Confirms the reports after which a quorum has answered a ping, and returns whether there were any.
    boolean confirmReports(Zxid lastExpiry) {
        boolean hasConfirmed = false;
        while (!reports.isEmpty() && rounds.isConfirmed(reports.getFirst().round())) {
            Learner from = reports.removeFirst().from();
            if (from == null) {
                pipeline.onRenewed(lastExpiry);
            } else if (learners.contains(from)) {
                from.send(new PeerMessage.Renewed(lastExpiry));
            }
            hasConfirmed = true;
        }
        return hasConfirmed;
    }
}
