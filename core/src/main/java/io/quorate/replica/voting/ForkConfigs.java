package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.Fork;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.state.History;
import io.quorate.replica.state.Membership;
import io.quorate.replica.state.OwnFork;
import io.quorate.replica.state.PeerReports;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Keeps the configurations of a fork from spreading. Their versions have the fork's epochs, so they would replace
/// the ensemble's configuration.
public final class ForkConfigs {
    private final ServerId self;
    private final OwnFork fork;
    private final ForkElection forks;
    private final ForkPeers peers;
    private final History history;
    private final Membership membership;
    private final PeerReports reports;
    private final Supplier<Zxid> committed;
    private final Predicate<PeerReport> hasYieldedTo;
    private final long firstVersion;

    /// A version that a notification has shown to be void. Another server may still send it.
    private long refutedVersion;

    /// @param hasYieldedTo whether this server has given up its history for the one in that report
    ForkConfigs(
            ServerId self,
            OwnFork fork,
            ForkElection forks,
            ForkPeers peers,
            History history,
            Membership membership,
            PeerReports reports,
            Supplier<Zxid> committed,
            Predicate<PeerReport> hasYieldedTo) {
        this.self = self;
        this.fork = fork;
        this.forks = forks;
        this.peers = peers;
        this.history = history;
        this.membership = membership;
        this.reports = reports;
        this.committed = committed;
        this.hasYieldedTo = hasYieldedTo;
        firstVersion = membership.config().version();
    }

    /// Whether this server sends its configuration without a version.
    public boolean hidesVersion() {
        return isOrphaned()
                || ((forks.isUndecided() || followsEditedList()) && isMadeBy(fork.current(), membership.config()));
    }

    /// Whether another server has run with a list of only itself. The operator may have corrected it there.
    private boolean followsEditedList() {
        EnsembleConfig config = membership.config();
        return fork.isOpen()
                && config.members().size() == 1
                && config.member(self) == null
                && new Zxid(config.version()).isEpochStart();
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
    public boolean accepts(ServerId from, ElectionNotification notification) {
        EnsembleConfig offered = refutedVersion == 0 ? null : membership.tryParse(notification.config());
        if (offered != null && offered.version() == refutedVersion) {
            return false;
        }
        Fork theirs = notification.report().forkOrNone();
        if (hasLeftoverWeights(from, notification) || isOfOtherCopy(from, notification)) {
            return false;
        }
        if (!theirs.open() || theirs.isSharedBy(fork.current()) || reports.recoveredEpoch() >= theirs.firstEpoch()) {
            return true;
        }
        EnsembleConfig config = membership.tryParse(notification.config());
        return history.currentEpoch() == 0
                || config == null
                || !isMadeBy(theirs, config)
                || membership.config().isQuorum(List.of(from))
                || hasMissed(theirs, config)
                || (theirs.kind() != Fork.Kind.RECOVERY && forks.isNewTo(from, notification.report()));
    }

    /// Whether a copy of this fork has made that configuration, and lacks this server's writes.
    private boolean isOfOtherCopy(ServerId from, ElectionNotification notification) {
        Fork theirs = notification.report().forkOrNone();
        EnsembleConfig config =
                theirs.open() && forks.guardsWrites() && forks.differsOn(from) && !forks.areWritesOn(from)
                        ? membership.tryParse(notification.config())
                        : null;
        return config != null && isMadeBy(theirs, config);
    }

    /// Whether a restored server still has the configuration of its recovery, and would overrule a shared history.
    private boolean hasLeftoverWeights(ServerId from, ElectionNotification notification) {
        Fork theirs = notification.report().forkOrNone();
        if (!theirs.open() || theirs.kind() != Fork.Kind.RESTORE || fork.isOpen() || history.currentEpoch() == 0) {
            return false;
        }
        EnsembleConfig config = membership.tryParse(notification.config());
        return config != null
                && new Zxid(config.version()).isEpochStart()
                && config.isQuorum(List.of(from))
                && !membership.config().isQuorum(List.of(from));
    }

    /// Whether `config` is from a fork that continues this server's history. An operator may have made
    /// the survivor of an outage the only voter, and then added this server again, or rewritten its `zoo.cfg`.
    private boolean hasMissed(Fork theirs, EnsembleConfig config) {
        boolean isConfiguredAnew = membership.config().version() == 0
                && theirs.written()
                && !fork.isOpen()
                && history.lastLogged().isAtMost(theirs.baseZxid());
        return (isConfiguredAnew || !new Zxid(config.version()).isEpochStart())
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
        long version = membership.config().version();
        if (isOrphaned() && refutesWeights(from, notification)) {
            onLeadersConfig(notification.config());
        } else if (isSkippedBy(from, notification)
                || isLeftOver(from, notification)
                || isAbandonedBy(from, notification)) {
            membership.forgetVersion();
        }
        refutedVersion = membership.config().version() < version ? version : refutedVersion;
    }

    /// Whether a leader has a lower version, and would reject this server for ever. This server's version must be
    /// from the start of an earlier epoch, or belong to a history that it gives up. An observer also gives way to a
    /// quorum that has gone back behind that start.
    private boolean isSkippedBy(ServerId from, ElectionNotification leaders) {
        Zxid version = new Zxid(membership.config().version());
        long leadersEpoch = leaders.vote().peerEpoch();
        boolean isSkippedStart = version.isEpochStart()
                && version.epoch() > 1
                && (leadersEpoch > version.epoch()
                        || (leadersEpoch < version.epoch()
                                && membership.isObserver()
                                && membership.config().isQuorum(peers.sideOf(from))));
        if (leaders.state() != ServerState.LEADING
                || leaders.report().fork() == null
                || (leaders.report().forkOrNone().open() && !membership.config().isQuorum(List.of(from)))
                || !(isSkippedStart || hasYieldedTo.test(leaders.report()))) {
            return false;
        }
        EnsembleConfig theirs = membership.tryParse(leaders.config());
        return theirs != null && theirs.version() > 1 && theirs.version() < version.value();
    }

    /// Whether this server has started with a version whose txn it lacks, and a quorum of these very members follows a
    /// leader with a lower version. The configuration files have then outlasted their data.
    private boolean isLeftOver(ServerId from, ElectionNotification leaders) {
        EnsembleConfig own = membership.config();
        Zxid version = new Zxid(own.version());
        // A leader that has the txn may merely not have activated it yet.
        boolean isVoid = history.currentEpoch() == 0
                || fork.isOpen()
                || version.epoch() > leaders.vote().peerEpoch();
        if (leaders.state() != ServerState.LEADING
                || own.version() != firstVersion
                || version.isAtMost(history.lastLogged())
                || !isVoid
                || !own.isQuorum(peers.sideOf(from))) {
            return false;
        }
        EnsembleConfig theirs = membership.tryParse(leaders.config());
        return theirs != null
                && theirs.version() > 1
                && theirs.version() < own.version()
                && theirs.members().containsKey(self);
    }

    /// Whether this server has followed a recovered or only voter that has since joined another history.
    private boolean isAbandonedBy(ServerId from, ElectionNotification notification) {
        Fork own = fork.current();
        boolean isGivenUp = own.kind() == Fork.Kind.RECOVERY
                || (followsEditedList() && notification.report().forkOrNone().name() != own.name());
        return own.open()
                && isGivenUp
                && isMadeBy(own, membership.config())
                && membership.config().isQuorum(List.of(from))
                && notification.state() != ServerState.LOOKING
                && notification.report().fork() != null
                && notification.report().recoveredEpoch() < own.firstEpoch()
                && refutesWeights(from, notification);
    }

    /// The members with which a fork has begun an epoch are no change of the ensemble's members.
    void onRecovered(Tree tree) {
        EnsembleConfig inTree = fork.isOpen() ? membership.tryParse(tree.configText()) : null;
        if (inTree != null && new Zxid(inTree.version()).isEpochStart()) {
            membership.forgetRecoveredTree();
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
