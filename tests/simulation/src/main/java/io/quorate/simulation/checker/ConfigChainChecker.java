package io.quorate.simulation.checker;

import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.simulation.report.Guarantee;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.MalformedConfigException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Tracks all proposed configurations and the sequence of activated ones. A configuration is parsed when it is
/// proposed; the configurations that servers use later must match. I-CONFIG-CHAIN, I-CONFIG-INTERSECT.
final class ConfigChainChecker {
    /// An empty server gives its list this version before it takes an older one from a leader.
    private static final long FORGOTTEN_VERSION = 1;
    /// An activated configuration, and the history at which it became active.
    record Activation(QuorumRule voters, TxnHistory since) {
        long version() {
            return voters.config().version();
        }

        /// Whether the last txn of that history is the reconfiguration.
        boolean isOfTxn() {
            return since.zxid().value() == version();
        }
    }

    /// A reconfiguration with which a leader handed over to another server.
    private record HandOver(ServerId from, TxnHistory at) {}

    private final Map<Long, EnsembleConfig> known = new HashMap<>();
    private final Set<EnsembleConfig> ofOnlyVoters = new HashSet<>();
    private final List<Activation> activations = new ArrayList<>();
    private final Map<Long, HandOver> handOvers = new HashMap<>();

    ConfigChainChecker(EnsembleConfig first, TxnHistory beginning) {
        activations.add(new Activation(new QuorumRule(first), beginning));
    }

    /// The voters of the active configuration.
    QuorumRule active() {
        return activations.getLast().voters();
    }

    // ---- proposals

    /// Called when a leader proposes a txn.
    ///
    /// @param txnHistory the history that ends with the txn
    void proposed(TrackedServer leader, TxnHistory txnHistory) {
        EnsembleConfig config = configIn(txnHistory.txn());
        if (config == null) {
            return;
        }
        if (config.version() != txnHistory.zxid().value()) {
            throw Guarantee.I_CONFIG_CHAIN.violation(
                    "leader %s proposes a configuration of version %s as %s",
                    leader, Long.toHexString(config.version()), txnHistory);
        }
        for (TxnHistory at = txnHistory.previous(); !at.isCommitted(); at = at.previous()) {
            if (configIn(at.txn()) != null) {
                throw Guarantee.I_CONFIG_CHAIN.violation(
                        "leader %s proposes configuration %s while %s is not committed", leader, txnHistory, at);
            }
        }
        known.put(config.version(), config);
    }

    /// The configuration in a reconfig txn; null for any other txn.
    static @Nullable EnsembleConfig configIn(LoggedTxn logged) {
        if (!(logged.txn() instanceof Txn.SetData(OpCode type, String _, byte[] text, int _))
                || type != OpCode.RECONFIG
                || text == null) {
            return null;
        }
        try {
            return ConfigLines.parse(new String(text, StandardCharsets.UTF_8));
        } catch (MalformedConfigException e) {
            throw Guarantee.I_CONFIG_CHAIN.violation("%s contains a malformed configuration: %s", logged, e);
        }
    }

    /// The version of the newest configuration in a history; 0 if there is none. For speed, the committed part
    /// is looked up instead of scanned.
    long newestIn(TxnHistory history) {
        TxnHistory at = history;
        while (!at.isCommitted()) {
            EnsembleConfig config = configIn(at.txn());
            if (config != null) {
                return config.version();
            }
            at = at.previous();
        }
        for (Activation activation : activations.reversed()) {
            if (activation.isOfTxn() && activation.since().length > 0 && at.length >= activation.since().length) {
                return activation.version();
            }
        }
        return 0;
    }

    // ---- commits

    /// Called before `txnHistory`, which extends the committed history `last`, is committed.
    ///
    /// @return the configurations that this commit activates, in order
    List<Activation> activationsBetween(TxnHistory last, TxnHistory txnHistory) {
        List<Activation> found = new ArrayList<>();
        for (TxnHistory at = txnHistory; at != last; at = at.previous()) {
            EnsembleConfig config = configIn(at.txn());
            if (config != null) {
                found.addFirst(new Activation(new QuorumRule(config), at));
            }
        }
        return found;
    }

    void active(Activation activation) {
        activations.add(activation);
    }

    /// A newly established leader completes a pending reconfiguration: the proposed configuration becomes
    /// active, even if its txn was lost.
    ///
    /// @return whether the leader's configuration came from a txn
    boolean completed(Configurations configurations, TxnHistory history) {
        EnsembleConfig config = configurations.current();
        boolean proposed = known.containsKey(config.version());
        if (proposed && config.version() > activations.getLast().version()) {
            activations.add(new Activation(new QuorumRule(config), history));
        }
        return proposed;
    }

    /// COMMITANDACTIVATE names the next leader.
    void designated(TrackedServer leader, TxnHistory txnHistory, ServerId designated) {
        if (!designated.equals(leader.id())) {
            handOvers.put(txnHistory.epoch(), new HandOver(leader.id(), txnHistory));
        }
    }

    /// Called when a leader announces a commit.
    void committed(TrackedServer leader, TxnHistory txnHistory) {
        HandOver over = handOvers.get(leader.epoch());
        if (over != null
                && over.from().equals(leader.id())
                && txnHistory.zxid().isAfter(over.at().zxid())) {
            throw Guarantee.I_CONFIG_HANDOVER.violation(
                    "leader %s commits %s, but has handed over with %s", leader, txnHistory, over.at());
        }
        Activation activation = activations.getLast();
        if (leader.isEstablished()
                && txnHistory.zxid().isAfter(activation.since().zxid())
                && !activation.voters().config().mayLead(leader.id())) {
            throw Guarantee.I_CONFIG_LEADER.violation(
                    "server %s commits %s, but may not lead since %s: %s",
                    leader,
                    txnHistory,
                    activation.since(),
                    activation.voters().config().text());
        }
    }

    /// The servers that lack an activated reconfiguration must not form a quorum of the previous configuration.
    void checkIntersect(Iterable<TrackedServer> servers, TrackedServer changed) {
        for (int i = 1; i < activations.size(); i++) {
            Activation activation = activations.get(i);
            boolean quorumLacksIt = activation.isOfTxn()
                    && activations
                            .get(i - 1)
                            .voters()
                            .isQuorum(
                                    servers,
                                    server -> !server.isDamaged()
                                            && !server.disk.history().contains(activation.since()));
            if (quorumLacksIt) {
                throw Guarantee.I_CONFIG_INTERSECT.violation(
                        "after a change on the disk of server %s, a quorum of the previous configuration lacks %s",
                        changed, activation.since());
            }
        }
    }

    // ---- configurations in use

    /// Called when a server starts or changes its configurations.
    void checkInUse(TrackedServer server, Configurations configurations) {
        if (configurations.current().version() == FORGOTTEN_VERSION && server.disk.currentEpoch() == 0) {
            return;
        }
        check(server, configurations.current(), "uses");
        check(server, configurations.lastSeen(), "has seen");
        long version = configurations.current().version();
        Zxid zxid = new Zxid(version);
        boolean ofTxn = version > 0 && !zxid.isEpochStart();
        if (ofTxn && activations.stream().noneMatch(activation -> activation.version() == version)) {
            throw Guarantee.I_CONFIG_CHAIN.violation(
                    "server %s uses configuration %s, which is not committed", server, zxid);
        }
    }

    /// Version 0 is a file written by an operator. A version of the form `epoch:0` is the initial
    /// configuration, stamped by the first leader, or the rewritten file of an only voter that has moved.
    private void check(TrackedServer server, EnsembleConfig config, String how) {
        if (config.version() == 0) {
            if (config.isQuorum(List.of(server.id()))) {
                ofOnlyVoters.add(config);
            }
            return;
        }
        if (new Zxid(config.version()).isEpochStart() && ofOnlyVoters.contains(config.withVersion(0))) {
            return;
        }
        EnsembleConfig proposed = known.get(config.version());
        if (proposed == null) {
            proposed = activations.getFirst().voters().config().withVersion(config.version());
            if (!new Zxid(config.version()).isEpochStart()) {
                throw Guarantee.I_CONFIG_CHAIN.violation(
                        "server %s %s configuration %s, which was never proposed",
                        server, how, Long.toHexString(config.version()));
            }
        }
        if (!proposed.equals(config)) {
            throw Guarantee.I_CONFIG_CHAIN.violation(
                    "server %s %s [%s], but that version is [%s]", server, how, config.text(), proposed.text());
        }
    }
}
