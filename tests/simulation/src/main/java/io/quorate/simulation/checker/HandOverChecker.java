package io.quorate.simulation.checker;

import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// I-HANDOVER: a leader names one successor, which may lead and gets its whole history. It then proposes nothing and
/// soon steps down, and its followers turn to the successor without an election.
///
/// Must see each step before the {@link ZabChecker}, from which it takes the state before the step.
public final class HandOverChecker implements SimulationListener {
    private static final long STEP_DOWN_NANOS = TimeUnit.SECONDS.toNanos(1);

    /// @param atNanos on the leader's clock
    private record HandOver(ServerId successor, long atNanos) {}

    private final ZabChecker zab;
    private final Counters counters;

    // Never iterated, so hash order cannot affect a run.
    private final Map<ServerId, HandOver> byLeader = new HashMap<>();
    private final Map<Long, TxnHistory> finalHistories = new HashMap<>();

    /// For followers that have received HANDOVER and have no new role yet, the successor.
    private final Map<ServerId, ServerId> nextLeaders = new HashMap<>();

    /// The unanswered syncs on each link that came before the handover. ZooKeeper's follower passes
    /// the reply to a later one on to its client, although the write before it was dropped.
    private final Map<ServerId, Map<LinkId, Integer>> answerableSyncs = new HashMap<>();

    public HandOverChecker(ZabChecker zab, Counters counters) {
        this.zab = zab;
        this.counters = counters;
    }

    @Override
    public void stopped(ServerView server, String why, boolean powerLost) {
        byLeader.remove(server.id());
        nextLeaders.remove(server.id());
        answerableSyncs.remove(server.id());
    }

    @Override
    public void stepped(ServerView view, Event event, List<Effect> effects) {
        ServerId id = view.id();
        if (event instanceof Event.FromLeader(LinkId link, PeerMessage.HandOver(ServerId successor))) {
            onReceived(zab.server(id), link, successor, effects);
        }
        Map<LinkId, Integer> syncs = answerableSyncs.computeIfAbsent(id, _ -> new HashMap<>());
        if (event instanceof Event.FromLearner(LinkId link, PeerMessage.Forward forward)
                && forward.request().op() == OpCode.SYNC
                && !byLeader.containsKey(id)) {
            syncs.merge(link, 1, Integer::sum);
        }
        for (Effect effect : effects) {
            switch (effect) {
                case Effect.SendToPeer(LinkId link, PeerMessage.Synced _) -> {
                    if (syncs.merge(link, -1, Integer::sum) < 0) {
                        throw Guarantee.I_FIFO.violation("leader %s answers a sync, but has handed over", id);
                    }
                }
                case Effect.SendToPeer(LinkId _, PeerMessage.HandOver(ServerId successor)) ->
                    onSent(zab.server(id), successor, event, effects);
                case Effect.Append(var txn)
                when byLeader.containsKey(id) ->
                    throw Guarantee.I_HANDOVER.violation("leader %s proposes %s after it has handed over", id, txn);
                case Effect.StateChanged(ServerState state, String _)
                when state == ServerState.LOOKING -> byLeader.remove(id);
                case Effect.StateChanged(ServerState state, String _)
                when state == ServerState.LEADING -> checkNextLeader(id, id);
                case Effect.ConnectToLeader(LinkId _, ServerId leader, long _) -> checkNextLeader(id, leader);
                case Effect.ConnectToObserverMaster _ -> nextLeaders.remove(id);
                case Effect.SendNotification(ServerId _, var notification)
                when notification.state() == ServerState.LOOKING && nextLeaders.containsKey(id) ->
                    throw Guarantee.I_HANDOVER.violation("server %s starts an election after HANDOVER", id);
                case Effect.HandOverRefused _ -> counters.count("handover refused");
                default -> {
                    // No part of a handover.
                }
            }
        }
        HandOver begun = byLeader.get(id);
        if (begun != null
                && event instanceof Event.Tick(long nowNanos, long _)
                && nowNanos - begun.atNanos() > STEP_DOWN_NANOS) {
            throw Guarantee.I_HANDOVER.violation("server %s still leads long after it has handed over", id);
        }
    }

    private void onSent(TrackedServer leader, ServerId successor, Event event, List<Effect> effects) {
        HandOver begun = byLeader.get(leader.id());
        if (begun == null) {
            checkChoice(leader, successor, recipients(leader, effects));
            long nowNanos = event instanceof Event.Tick tick ? tick.nowNanos() : leader.nowNanos;
            byLeader.put(leader.id(), new HandOver(successor, nowNanos));
            finalHistories.put(leader.epoch(), leader.disk.pendingHistory());
            counters.count(event instanceof Event.Tick ? "handover without a request" : "handover on request");
        } else if (!begun.successor().equals(successor)) {
            throw Guarantee.I_HANDOVER.violation(
                    "leader %s hands over to %s, and then to %s", leader, begun.successor(), successor);
        }
    }

    private List<ServerId> recipients(TrackedServer leader, List<Effect> effects) {
        List<ServerId> recipients = new ArrayList<>();
        for (Effect effect : effects) {
            if (effect instanceof Effect.SendToPeer(LinkId link, PeerMessage.HandOver _)) {
                ServerId learner = leader.learnerOn(link);
                if (learner != null) {
                    recipients.add(learner);
                }
            }
        }
        return recipients;
    }

    private static void checkChoice(TrackedServer leader, ServerId successor, List<ServerId> recipients) {
        Configurations configurations = leader.configFiles.current();
        List<ServerId> informed = new ArrayList<>(recipients);
        informed.add(leader.id());
        if (configurations.isChanging()
                || !configurations.current().mayLead(successor)
                || !recipients.contains(successor)
                || !configurations.isQuorum(informed)) {
            throw Guarantee.I_HANDOVER.violation(
                    "leader %s hands over to %s and tells %s, with %s", leader, successor, recipients, configurations);
        }
    }

    private void onReceived(TrackedServer learner, LinkId link, ServerId successor, List<Effect> effects) {
        LearnerLinkChecker up = learner.leaderOn(link);
        if (up == null || learner.state != ServerState.FOLLOWING) {
            return;
        }
        TxnHistory leaders = finalHistories.get(up.epoch());
        TxnHistory own = learner.disk.pendingHistory();
        if (successor.equals(learner.id()) && leaders != null && !own.contains(leaders)) {
            throw Guarantee.I_HANDOVER.violation(
                    "server %s takes over with %s, but its leader has %s", learner, own, leaders);
        }
        if (!effects.contains(new Effect.CloseLink(link))) {
            throw Guarantee.I_HANDOVER.violation("server %s ignores HANDOVER", learner);
        }
        nextLeaders.put(learner.id(), successor);
    }

    private void checkNextLeader(ServerId server, ServerId leader) {
        ServerId successor = nextLeaders.remove(server);
        if (successor != null && !successor.equals(leader)) {
            throw Guarantee.I_HANDOVER.violation(
                    "server %s turns to %s, but the successor is %s", server, leader, successor);
        }
    }
}
