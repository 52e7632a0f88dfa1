package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import io.quorate.zab.quorum.Configurations;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// I-ADMISSION, for one leader and the rejoining voters that may have lost a promise. The leader admits such a voter
/// only if no other voter can be a candidate, or if a quorum without the voter has a txn that was proposed since.
///
/// Must see each step before the {@link ZabChecker}, from which it takes the state before the step.
public final class LostPromiseChecker implements SimulationListener {
    /// What has happened since a voter asked for its admission.
    private static final class Request {
        final ServerId voter;
        final boolean mayHaveLostPromise;

        /// The servers that have answered a ping, or have waited for their own admission.
        final Set<ServerId> present = new HashSet<>();

        final Set<ServerId> withTxn = new HashSet<>();

        @Nullable
        Zxid firstTxn;

        boolean hasQuorumWithTxn;

        Request(PeerMessage.LearnerInfo info) {
            voter = info.server();
            mayHaveLostPromise = info.acceptedEpoch() == 0 || info.report().outdated();
        }
    }

    private final ServerId self;
    private final ZabChecker zab;
    private final Counters counters;

    /// Nothing depends on their order.
    private final Map<LinkId, Request> requests = new HashMap<>();

    public LostPromiseChecker(ServerId self, ZabChecker zab, Counters counters) {
        this.self = self;
        this.zab = zab;
        this.counters = counters;
    }

    @Override
    public void stepped(ServerView view, Event event, List<Effect> effects) {
        TrackedServer leader = zab.server(self);
        if (view.isForeign() || leader.state != ServerState.LEADING) {
            requests.clear();
            return;
        }
        Configurations configurations = leader.configFiles.current();
        if (event instanceof Event.FromLearner(LinkId link, var message)) {
            onPacket(leader, link, message);
        } else if (event instanceof Event.LinkLost(LinkId link)) {
            requests.remove(link);
        }
        if (requests.isEmpty()) {
            return;
        }
        for (Effect effect : effects) {
            switch (effect) {
                case Effect.SaveConfigurations(Configurations next) -> {
                    countQuorums(configurations);
                    configurations = next;
                }
                case Effect.Append(var txn) -> requests.values().forEach(request -> onProposed(request, txn.zxid()));
                case Effect.CloseLink(LinkId link) -> requests.remove(link);
                case Effect.SendToPeer(LinkId link, PeerMessage.LeaderInfo _) -> checkAdmission(link, configurations);
                default -> {}
            }
        }
    }

    private void onPacket(TrackedServer leader, LinkId link, PeerMessage.FromLearner message) {
        if (message instanceof PeerMessage.LearnerInfo info
                && info.report().rejoining()
                && leader.configFiles.current().isVoter(info.server())) {
            Request added = new Request(info);
            added.present.add(self);
            requests.put(link, added);
            for (Request other : requests.values()) {
                other.present.add(added.voter);
                added.present.add(other.voter);
            }
        }
        ServerId learner = requests.isEmpty() ? null : leader.learnerOn(link);
        if (learner == null) {
            return;
        }
        for (Request request : requests.values()) {
            if (message instanceof PeerMessage.LearnerPing) {
                request.present.add(learner);
            } else if (message instanceof PeerMessage.Ack(Zxid zxid) && request.firstTxn != null) {
                // The ACK of NEWLEADER covers the whole synchronized history.
                Zxid acked =
                        zxid.isEpochStart() ? zab.server(learner).disk.history().zxid() : zxid;
                if (request.firstTxn.isAtMost(acked) && !learner.equals(request.voter)) {
                    request.withTxn.add(learner);
                }
            }
        }
    }

    private void onProposed(Request request, Zxid zxid) {
        if (request.firstTxn == null) {
            request.firstTxn = zxid;
            request.withTxn.add(self);
        }
    }

    private void countQuorums(Configurations configurations) {
        QuorumRule voters = new QuorumRule(configurations.current());
        for (Request request : requests.values()) {
            request.hasQuorumWithTxn |= voters.isQuorum(zab.servers(), each -> request.withTxn.contains(each.id()));
        }
    }

    private void checkAdmission(LinkId link, Configurations configurations) {
        countQuorums(configurations);
        Request request = requests.remove(link);
        if (request == null || !request.mayHaveLostPromise || request.present.containsAll(configurations.voterIds())) {
            return;
        }
        if (!request.hasQuorumWithTxn) {
            throw Guarantee.I_ADMISSION.violation(
                    "leader %s admits server %s, which may have lost a promise: only %s are present, and only %s have"
                            + " a txn that was proposed since",
                    self, request.voter, request.present, request.withTxn);
        }
        counters.count("rejoin: admitted after a txn");
    }
}
