package io.quorate.replica.membership;

import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.Vote;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.replica.Effect;
import io.quorate.replica.Settings;
import io.quorate.replica.history.History;
import io.quorate.replica.step.Outbox;
import io.quorate.replica.step.ReplicaClock;
import io.quorate.tree.Tree;
import io.quorate.zab.election.Election;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.MalformedConfigException;
import io.quorate.zab.quorum.Member;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// This server's view of the ensemble's membership: the active configuration, the last proposed one, and the
/// transitions between them.
public final class Membership {
    /// Bounds the memory, because a peer can send any text.
    private static final int MAX_COMPARED_TEXTS = 16;

    /// The lowest version that is saved.
    private static final long FORGOTTEN_VERSION = 1;

    private final Settings settings;
    private final History history;
    private final Election election;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private Configurations configurations;

    /// The previously active configuration.
    private EnsembleConfig previous;

    /// The configuration in the tree that was recovered at startup.
    private String recoveredConfig;

    /// The last txn of that tree.
    private final Zxid recoveredZxid;

    /// Whether the proposed configuration is from {@link #learnMissedProposal}.
    private boolean hasMissedProposal;

    /// The results of {@link #hasVotersOf}, which each step of a roll call needs.
    private final Map<String, Boolean> comparedTexts = new HashMap<>();

    public Membership(
            Settings settings,
            History history,
            Election election,
            ReplicaClock clock,
            Outbox outbox,
            Configurations configurations) {
        this.settings = settings;
        this.history = history;
        this.election = election;
        this.clock = clock;
        this.outbox = outbox;
        this.configurations = configurations;
        recoveredConfig = history.tree().configText();
        recoveredZxid = history.tree().zxid();
        previous = configurations.current();
    }

    /// The active configuration and the last proposed one.
    public Configurations configurations() {
        return configurations;
    }

    /// The active configuration.
    public EnsembleConfig config() {
        return configurations.current();
    }

    public boolean isReconfigurable() {
        return settings.membership().reconfigurable();
    }

    public boolean isObserver() {
        return config().isObserver(settings.self());
    }

    /// Writes the active configuration to `/zookeeper/config`, except on a standalone server.
    public void writeConfigNode() {
        if (!settings.standalone()) {
            history.writeConfigNode(config().text(), config().version(), clock.wallMillis());
        }
    }

    /// Records a proposed configuration. Until it is activated or replaced, decisions need a quorum in both.
    public void propose(EnsembleConfig proposed) {
        update(configurations.propose(proposed));
    }

    /// Records the last proposed configuration from a received snapshot. It is saved before the snapshot, as it
    /// would be saved before its reconfig txn.
    public void proposeFromSnapshot(Tree received) {
        EnsembleConfig config = tryParse(received.configText());
        if (config != null && config.version() > configurations.newest().version()) {
            propose(config);
        }
    }

    /// Activates a newer configuration from another server's notification. Notifications carry only
    /// committed configurations.
    ///
    /// @return whether the active or the proposed configuration has changed
    public boolean adoptNewerConfig(ServerId from, ElectionNotification notification) {
        EnsembleConfig received = tryParse(notification.config());
        if (received == null || received.version() <= config().version()) {
            return false;
        }
        Configurations before = configurations;
        if (reconcileWithRecoveredTree(received, from, notification.vote()) && activate(received)) {
            writeConfigNode();
        }
        return !configurations.equals(before);
    }

    /// The recovered tree can have a later change than the configuration files, which an operator
    /// rewrites to add a removed server again. An older configuration may then become active only if
    /// it directly precedes that change. Otherwise this server would take a committed change for
    /// dropped, and help outdated servers to elect a second leader.
    ///
    /// Records the change as proposed, unless it is known to be committed.
    ///
    /// @return whether `received` may become active
    private boolean reconcileWithRecoveredTree(EnsembleConfig received, ServerId from, Vote vote) {
        EnsembleConfig inTree = tryParse(recoveredConfig);
        if (inTree == null || inTree.version() <= received.version()) {
            return true;
        }
        Zxid change = new Zxid(inTree.version());
        if (inTree.version() > configurations.newest().version()) {
            if (recoveredZxid.counter() > 0 && recoveredZxid.epoch() > change.epoch()) {
                return false; // a txn of a later epoch proves the change committed
            }
            propose(inTree);
        }
        // A sender whose own history has come as far as the change knows all changes before it.
        boolean isSenderUpToDate = vote.leader().equals(from)
                && (vote.peerEpoch() > change.epoch() || vote.zxid().value() >= change.value());
        return config().version() > 0 || isSenderUpToDate;
    }

    /// Whether `server` now has the quorum address that `other` had before the last reconfiguration.
    public boolean hasTakenOverAddress(ServerId server, ServerId other) {
        Member newEntry = config().member(server);
        Member oldEntry = previous.member(other);
        return newEntry != null && oldEntry != null && newEntry.leadsWhere(oldEntry);
    }

    /// Activates a committed configuration.
    ///
    /// @return whether the active configuration has changed
    public boolean activate(EnsembleConfig committed) {
        if (!settings.membership().reconfigurable() || committed.version() <= config().version()) {
            return false;
        }
        previous = config();
        update(configurations.activate(committed));
        outbox.emit(new Effect.Reconfigured(committed));
        return true;
    }

    /// Discards a proposed configuration whose txn is not in the recovered history; its files are written before
    /// the txn. This server has not acknowledged it and must not activate it as a leader. The proposal is kept if
    /// it is from an epoch before `currentEpoch`, because a leader then sent it in NEWLEADER.
    public void discardUnloggedProposal() {
        if (configurations.isChanging() && isUnlogged(configurations.newest())) {
            update(Configurations.of(config()));
        }
    }

    private boolean isUnlogged(EnsembleConfig config) {
        Zxid proposed = new Zxid(config.version());
        return !proposed.isEpochStart()
                && proposed.isAfter(history.lastLogged())
                && proposed.epoch() >= history.currentEpoch();
    }

    /// Records a change that this server has missed, so that it can elect a voter that the change adds. If that voter
    /// has the longest history, no other server may lead.
    ///
    /// @return whether it was recorded; call {@link #forgetMissedProposal} unless such a voter is elected
    public boolean learnMissedProposal(ServerId from, ElectionNotification notification) {
        EnsembleConfig proposed = tryParse(notification.proposedConfig());
        if (proposed == null || configurations.isChanging() || !isUnlogged(proposed)) {
            return false;
        }
        EnsembleConfig active = tryParse(notification.config());
        if (active != null
                && active.version() == config().version()
                && config().isVoter(from)
                && (config().isVoter(settings.self()) || proposed.isVoter(settings.self()))) {
            propose(proposed);
        }
        hasMissedProposal = configurations.isChanging();
        return hasMissedProposal;
    }

    /// Keeps the proposal if a leader has sent its txn since.
    public void forgetMissedProposal() {
        if (hasMissedProposal) {
            hasMissedProposal = false;
            discardUnloggedProposal();
        }
    }

    /// Replaces any proposed configuration with the leader's. Other proposals are not in the leader's history.
    public void adopt(EnsembleConfig leaderConfig) {
        if (leaderConfig.version() >= config().version()) {
            // A leader that has begun a history of its own can have other members under the same version.
            boolean isNewer = leaderConfig.version() > config().version();
            update(new Configurations(config(), isNewer ? leaderConfig : config()));
        }
    }

    /// Whether a leader has given `config` a version, which has not been forgotten since.
    public static boolean hasVersion(EnsembleConfig config) {
        return config.version() > FORGOTTEN_VERSION;
    }

    /// Keeps the members until any leader's configuration replaces them.
    public void forgetVersion() {
        update(Configurations.of(config().withVersion(FORGOTTEN_VERSION)));
    }

    /// The tree with which this server started says nothing about the ensemble's members.
    public void forgetRecoveredTree() {
        recoveredConfig = "";
    }

    /// Parses a configuration; null if the text is empty or malformed.
    @Nullable
    public EnsembleConfig tryParse(String text) {
        if (text.isEmpty()) {
            return null;
        }
        try {
            return ConfigLines.parse(text);
        } catch (MalformedConfigException e) {
            outbox.warn("Ignored a malformed configuration from another server: " + e.getMessage());
            return null;
        }
    }

    /// Whether every voter in another server's configuration is a voter here too.
    public boolean hasVotersOf(String text) {
        if (comparedTexts.size() > MAX_COMPARED_TEXTS) {
            comparedTexts.clear();
        }
        return comparedTexts.computeIfAbsent(text, this::compareVoters);
    }

    private boolean compareVoters(String text) {
        try {
            return text.isEmpty()
                    || text.equals(config().text())
                    || configurations
                            .voterIds()
                            .containsAll(ConfigLines.parse(text).voterIds());
        } catch (MalformedConfigException e) {
            return false;
        }
    }

    private void update(Configurations next) {
        // A standalone server keeps no dynamic configuration.
        if (settings.membership().reconfigurable() && !settings.standalone() && !next.equals(configurations)) {
            configurations = next;
            comparedTexts.clear();
            election.setConfigurations(next);
            outbox.emit(new Effect.SaveConfigurations(next));
        }
    }

    /// The configuration that a reconfig txn proposes; null for other txns.
    public static @Nullable EnsembleConfig proposedBy(LoggedTxn logged) {
        if (logged.txn() instanceof Txn.SetData change && change.type() == OpCode.RECONFIG && change.data() != null) {
            try {
                return ConfigLines.parse(new String(change.data(), StandardCharsets.UTF_8));
            } catch (MalformedConfigException ignored) {
                // The leader could parse it, so it may run a later release.
                return null;
            }
        }
        return null;
    }
}
