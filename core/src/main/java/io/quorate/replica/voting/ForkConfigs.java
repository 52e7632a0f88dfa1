package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.Fork;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.state.History;
import io.quorate.replica.state.Membership;
import io.quorate.replica.state.OwnFork;
import io.quorate.replica.state.PeerReports;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;
import java.util.function.Supplier;

/// Keeps the configurations of a fork from spreading. Their versions have the fork's epochs, so they would replace
/// the ensemble's configuration.
public record ForkConfigs(
        OwnFork fork,
        ForkElection forks,
        History history,
        Membership membership,
        PeerReports reports,
        Supplier<Zxid> committed) {

    /// Whether this server sends its configuration without a version.
    public boolean hidesVersion() {
        return isOrphaned() || (forks.isUndecided() && isMadeBy(fork.current(), membership.config()));
    }

    /// Whether the configuration is from the start of an epoch that the data directory has never reached. The
    /// configuration files of a recovery stay when the operator gives up its data.
    private boolean isOrphaned() {
        Zxid version = new Zxid(membership.config().version());
        long reached = version.epoch() < reports.recoveredEpoch()
                ? history.currentEpoch()
                : Math.max(history.acceptedEpoch(), reports.recoveredEpoch());
        return version.isEpochStart() && version.epoch() > reached;
    }

    /// Whether this server may adopt a newer configuration from that notification.
    public boolean accepts(ElectionNotification notification) {
        Fork theirs = notification.report().forkOrNone();
        if (!theirs.open() || theirs.isSharedBy(fork.current()) || reports.recoveredEpoch() >= theirs.firstEpoch()) {
            return true;
        }
        EnsembleConfig config = membership.tryParse(notification.config());
        return history.currentEpoch() == 0 || config == null || !isMadeBy(theirs, config) || hasMissed(theirs, config);
    }

    /// Whether `config` is from a reconfiguration that continues this server's history. An operator may have made
    /// the survivor of an outage the only voter, and then added this server again.
    private boolean hasMissed(Fork theirs, EnsembleConfig config) {
        return !new Zxid(config.version()).isEpochStart()
                && theirs.kind() == Fork.Kind.ALONE
                && history.currentEpoch() <= theirs.baseEpoch()
                && committed.get().isAtMost(theirs.baseZxid());
    }

    private static boolean isMadeBy(Fork fork, EnsembleConfig config) {
        long epoch = new Zxid(config.version()).epoch();
        return epoch > 0 && epoch >= fork.firstEpoch() && epoch <= fork.lastEpoch();
    }

    void onLeavingFork() {
        membership.forgetRecoveredTree();
        if (isMadeBy(fork.current(), membership.configurations().newest())) {
            membership.forgetVersion();
        }
    }

    /// Call before a configuration is adopted from that notification.
    public void onNotification(ServerId from, ElectionNotification notification) {
        HistorySummary theirs = notification.report().history();
        if (fork.isOpen()
                && notification.report().forkOrNone().name() != fork.current().name()
                && (theirs == null || theirs.epoch() > 0)) {
            membership.forgetRecoveredTree();
        }
        if (isOrphaned() && refutesWeights(from, notification)) {
            onLeadersConfig(notification.config());
        }
    }

    /// The weights of an abandoned recovery would keep this server from following any leader. They are void if a
    /// voter without weight leads, or if the recovered server has given them up.
    private boolean refutesWeights(ServerId from, ElectionNotification notification) {
        EnsembleConfig own = membership.config();
        if (own.isQuorum(List.of(from))) {
            EnsembleConfig theirs = membership.tryParse(notification.config());
            return theirs != null && !theirs.isQuorum(List.of(from));
        }
        return notification.state() == ServerState.LEADING
                && own.isVoter(from)
                && !own.mayLead(from)
                && !notification.report().forkOrNone().open()
                && notification.vote().peerEpoch() > 0;
    }

    void onLeadersConfig(String text) {
        EnsembleConfig leaders = isOrphaned() ? membership.tryParse(text) : null;
        if (leaders != null && leaders.version() < membership.config().version()) {
            membership.forgetVersion();
        }
    }

    /// Ends the fork if its leader has committed a configuration in which no voter is a quorum alone.
    void endForkIfShared() {
        EnsembleConfig config = membership.config();
        if (config.voterIds().stream().noneMatch(voter -> config.isQuorum(List.of(voter)))) {
            fork.set(fork.current().ended());
        }
    }
}
