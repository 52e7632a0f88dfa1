package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.replica.Recovered;
import io.quorate.replica.Rejoin;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.EnsembleSettings;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.SimulationListener;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Checks the servers that have lost data. I-REJOIN: such a server neither votes, leads nor serves until it has every
/// committed txn that it had before. I-ADMISSION: a leader synchronizes it only after a quorum without it has confirmed
/// the leadership. I-SET-ASIDE: only then are its files set aside.
///
/// Must see each step before the {@link ZabChecker}, from which it takes the state before the step.
public final class RejoinChecker implements SimulationListener {

    /// What a server had when its disk was damaged or wiped.
    ///
    /// @param epoch its currentEpoch
    private record Loss(TxnHistory history, long epoch) {}

    /// What a disk holds, as far as a synchronization changes it.
    private record Position(Zxid zxid, long acceptedEpoch, long currentEpoch) {}

    private record LeaderLink(ServerId leader, LinkId link) {}

    private final ZabChecker zab;
    private final boolean heals;
    private final boolean hasZooKeepers;
    private final Counters counters;

    // Hash order cannot affect a run: nothing depends on the order of these.
    private final Map<ServerId, Loss> losses = new HashMap<>();
    private final Set<ServerId> everDamaged = new HashSet<>();

    /// The servers that have given up their vote before they had any txn.
    private final Set<ServerId> newcomers = new HashSet<>();

    private final Set<ServerId> rejoining = new HashSet<>();

    /// The rejoining servers that have begun to receive a leader's history, and what their disks held before.
    private final Map<ServerId, Position> admitted = new HashMap<>();

    /// The rejoining servers that have accepted a roll call, and may vote for another server.
    private final Set<ServerId> supporters = new HashSet<>();

    /// For each link on which a rejoining voter waits, the learners that have answered a ping since it asked.
    private final Map<LeaderLink, Set<ServerId>> confirmations = new HashMap<>();

    public RejoinChecker(ZabChecker zab, EnsembleSettings setting, Counters counters) {
        this.zab = zab;
        heals = setting.guards().healsFromPeers();
        hasZooKeepers = !setting.others().isEmpty();
        this.counters = counters;
    }

    @Override
    public void damaged(ServerView server, String what) {
        DiskChecker disk = zab.server(server.id()).disk;
        losses.putIfAbsent(server.id(), new Loss(disk.history(), disk.currentEpoch()));
        everDamaged.add(server.id());
        admitted.remove(server.id());
    }

    @Override
    public void started(ServerView server, Recovered recovered) {
        ServerId id = server.id();
        if (server.isForeign()) {
            return;
        }
        if (!recovered.mayVote()) {
            begin(id, recovered.rejoin());
            return;
        }
        // A new server may have led an epoch that was never established.
        boolean isEmpty = recovered.tree().zxid().equals(Zxid.ZERO)
                && (recovered.currentEpoch() == 0 || !everDamaged.contains(id));
        if (server.isRolledBack() || isEmpty) {
            // A disk that has written nothing since, not even the marker, is as old or as empty as before.
            admitted.remove(
                    id, new Position(recovered.tree().zxid(), recovered.acceptedEpoch(), recovered.currentEpoch()));
        }
        boolean hasWritten =
                recovered.acceptedEpoch() > 0 || recovered.tree().zxid().isAfter(Zxid.ZERO);
        if (admitted.containsKey(id) && hasWritten) {
            throw Guarantee.I_REJOIN.violation(
                    "server %s may vote with %s, but has not finished rejoining",
                    id, recovered.tree().zxid());
        }
        rejoining.remove(id);
        if (hasWritten && !server.isRolledBack()) {
            losses.remove(id);
        }
    }

    private void begin(ServerId server, Rejoin reason) {
        boolean hasCause = reason == Rejoin.EMPTY
                ? everDamaged.contains(server) || newcomers.contains(server)
                : everDamaged.contains(server) && reason != Rejoin.SUPERSEDED;
        // See RollCallChecker.
        boolean isOutvoted = reason == Rejoin.SUPERSEDED
                && !everDamaged.isEmpty()
                && !zab.server(server).configFiles.current().current().mayLead(server);
        if (!hasCause && !isOutvoted) {
            throw Guarantee.I_REJOIN.violation("server %s is rejoining without a cause: %s", server, reason);
        }
        rejoining.add(server);
        counters.count("rejoin: started as " + reason);
    }

    @Override
    public void stopped(ServerView server, String why, boolean powerLost) {
        supporters.remove(server.id());
        confirmations.keySet().removeIf(link -> link.leader().equals(server.id()));
        if (admitted.containsKey(server.id())) {
            counters.count("rejoin: stopped after its admission");
        }
    }

    @Override
    public void stepped(ServerView view, Event event, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.KeepLostWrites) {
                throw Guarantee.I_REJOIN.violation(
                        "server %s emits %s, but no committed txn is lost", view.id(), effect);
            }
        }
        if (view.isForeign()) {
            return;
        }
        TrackedServer server = zab.server(view.id());
        if (event instanceof Event.FromLearner(LinkId link, var message)) {
            onLearnerPacket(server, link, message);
        }
        if (rejoining.contains(server.id()) && event instanceof Event.FromLeader(LinkId _, PeerMessage.LeaderInfo _)) {
            DiskChecker disk = server.disk;
            admitted.putIfAbsent(
                    server.id(), new Position(disk.history().zxid(), disk.acceptedEpoch(), disk.currentEpoch()));
            checkMarkerComesFirst(server, effects);
        } else if (event instanceof Event.NotificationReceived(ServerId from, var notification)) {
            checkRecognized(server, from, notification, effects);
        }
        EnsembleConfig config = server.configFiles.current().current();
        for (Effect effect : effects) {
            if (effect instanceof Effect.SaveConfigurations(Configurations next)) {
                config = next.current();
            } else if (effect instanceof Effect.SaveRejoin(Rejoin reason)) {
                onMarker(server, reason, event);
            } else if (effect instanceof Effect.SendToPeer(LinkId link, PeerMessage.LeaderInfo _)) {
                checkAdmission(server, config, link);
            } else if (effect instanceof Effect.HistoryChosen) {
                supporters.add(server.id());
            } else if (effect instanceof Effect.CannotRejoin(List<ServerId> withoutData)) {
                checkCannotRejoin(server, withoutData);
            } else if (rejoining.contains(server.id())) {
                checkAbstains(server, config, effect);
            }
        }
    }

    // ---- the rejoining server

    /// An empty voter must begin to rejoin when another voter reports a txn. It cannot know whether it is new.
    private void checkRecognized(
            TrackedServer server, ServerId from, ElectionNotification notification, List<Effect> effects) {
        Configurations known = server.configFiles.current();
        HistorySummary theirs = notification.report().history();
        if (heals
                && server.disk.history().zxid().equals(Zxid.ZERO)
                && !rejoining.contains(server.id())
                && server.disk.currentEpoch() == 0
                && server.disk.pendingCommands() == 0
                && known.isVoter(from)
                && known.isVoter(server.id())
                && theirs != null
                && theirs.hasTxns()
                && effects.stream().noneMatch(Effect.SaveRejoin.class::isInstance)) {
            throw Guarantee.I_REJOIN.violation("server %s is empty, and ignores that server %s has txns", server, from);
        }
    }

    /// An observer passes on the votes of others, and no server counts that.
    private void checkAbstains(TrackedServer server, EnsembleConfig config, Effect effect) {
        boolean isIllegal = switch (effect) {
            case Effect.SendNotification(ServerId _, ElectionNotification notification) ->
                notification.state() == ServerState.LOOKING
                        && !config.isObserver(server.id())
                        && (!supporters.contains(server.id())
                                || notification.vote().leader().equals(server.id()))
                        && notification.vote().leader().value() >= 0
                        && !notification.vote().zxid().equals(Zxid.UNKNOWN);
            case Effect.StateChanged(ServerState state, String _) -> state == ServerState.LEADING;
            case Effect.SendToPeer(LinkId _, PeerMessage.LearnerInfo info) ->
                heals && !info.report().rejoining() && !supporters.contains(server.id());
            case Effect.SendToClient _ -> true;
            default -> false;
        };
        if (isIllegal) {
            throw Guarantee.I_REJOIN.violation("server %s is rejoining, but emits %s", server, effect);
        }
    }

    private static void checkMarkerComesFirst(TrackedServer server, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.SaveRejoin) {
                return;
            }
            if (effect instanceof Effect.SaveEpochs) {
                throw Guarantee.I_REJOIN.violation("server %s accepts an epoch without its marker on disk", server);
            }
        }
    }

    private void onMarker(TrackedServer server, Rejoin reason, Event event) {
        if (reason == Rejoin.NONE) {
            end(server);
        } else if (reason == Rejoin.DAMAGED) {
            checkSetAside(server, event);
        } else if (!rejoining.contains(server.id())) {
            if (server.disk.history().zxid().equals(Zxid.ZERO)) {
                newcomers.add(server.id());
            }
            begin(server.id(), reason);
            counters.count(
                    reason == Rejoin.OUTDATED ? "rejoin: recognized as an older copy" : "rejoin: recognized as empty");
        }
    }

    /// ZooKeeper's leader sends LEADERINFO before its epoch is established. So does any leader to a server without a
    /// vote, which cannot have the only copy of a committed txn.
    private void checkSetAside(TrackedServer server, Event event) {
        if (!(event instanceof Event.FromLeader(LinkId _, PeerMessage.LeaderInfo info))
                || !(hasZooKeepers
                        || supporters.contains(server.id())
                        || !zab.isVoter(server.id())
                        || zab.isEstablished(info.newEpoch()))) {
            throw Guarantee.I_SET_ASIDE.violation(
                    "server %s sets its files aside after %s, without a leader", server, event);
        }
        counters.count("rejoin: files set aside");
    }

    private void end(TrackedServer server) {
        rejoining.remove(server.id());
        admitted.remove(server.id());
        counters.count("rejoin: completed");
        Loss loss = losses.remove(server.id());
        if (supporters.remove(server.id())
                || loss == null
                || !server.configFiles.current().isVoter(server.id())) {
            return;
        }
        TxnHistory committed = loss.history();
        while (!committed.isCommitted()) {
            committed = committed.previous();
        }
        boolean isStale = zab.isEstablished(loss.epoch()) && server.epoch() < loss.epoch();
        if (isStale || !server.disk.history().contains(committed)) {
            throw Guarantee.I_REJOIN.violation(
                    "server %s votes again with %s in epoch %s, but had the committed txn %s in epoch %s",
                    server, server.disk.history(), server.epoch(), committed, loss.epoch());
        }
    }

    private void checkCannotRejoin(TrackedServer server, List<ServerId> withoutData) {
        QuorumRule voters = new QuorumRule(server.configFiles.current().current());
        if (!withoutData.stream().allMatch(other -> everDamaged.contains(other) || newcomers.contains(other))
                || voters.isQuorum(zab.servers(), other -> !withoutData.contains(other.id()))) {
            throw Guarantee.I_REJOIN.violation("server %s gives up, as servers %s have no data", server, withoutData);
        }
        counters.count("rejoin: given up without a quorum");
    }

    // ---- its leader

    private void onLearnerPacket(TrackedServer leader, LinkId link, PeerMessage.FromLearner message) {
        if (message instanceof PeerMessage.LearnerInfo info
                && info.report().rejoining()
                && leader.configFiles.current().isVoter(info.server())) {
            confirmations.put(new LeaderLink(leader.id(), link), new HashSet<>());
        } else if (message instanceof PeerMessage.LearnerPing && !confirmations.isEmpty()) {
            ServerId learner = leader.learnerOn(link);
            confirmations.forEach((waiting, confirmed) -> {
                if (learner != null && waiting.leader().equals(leader.id())) {
                    confirmed.add(learner);
                }
            });
        }
    }

    private void checkAdmission(TrackedServer leader, EnsembleConfig config, LinkId link) {
        Set<ServerId> confirmed = confirmations.remove(new LeaderLink(leader.id(), link));
        if (confirmed == null || leader.state != ServerState.LEADING) {
            return;
        }
        QuorumRule voters = new QuorumRule(config);
        if (!voters.isQuorum(zab.servers(), other -> other == leader || confirmed.contains(other.id()))) {
            throw Guarantee.I_ADMISSION.violation(
                    "leader %s (%s) admits a rejoining voter, but only %s have confirmed it since",
                    leader, leader.detail, confirmed);
        }
        counters.count("rejoin: admitted");
    }
}
