package io.quorate.simulation.ghost;

import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.simulation.report.Violation;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.MalformedConfigException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Tracks all proposed configurations and the sequence of activated ones. A configuration is parsed when it is
/// proposed; the configurations that servers use later must match. I-CONFIG-CHAIN, I-CONFIG-INTERSECT.
final class Chain {
    /// An activated configuration, and the history at which it became active.
    record Link(Voters voters, Past since) {
        long version() {
            return voters.config().version();
        }

        /// Whether the last txn of that history is the reconfiguration.
        boolean isOfTxn() {
            return since.zxid().value() == version();
        }
    }

    /// A reconfiguration with which a leader handed over to another server.
    private record HandOver(ServerId from, Past at) {}

    private final Map<Long, EnsembleConfig> known = new HashMap<>();
    private final List<Link> links = new ArrayList<>();
    private final Map<Long, HandOver> handOvers = new HashMap<>();

    Chain(EnsembleConfig first, Past beginning) {
        links.add(new Link(new Voters(first), beginning));
    }

    /// The voters of the active configuration.
    Voters inForce() {
        return links.getLast().voters();
    }

    /// The number of activated reconfigurations.
    int length() {
        return links.size() - 1;
    }

    // ---- proposals

    /// Called when a leader proposes a txn.
    ///
    /// @param past the history that ends with the txn
    void proposed(Subject leader, Past past) {
        EnsembleConfig config = in(past.txn());
        if (config == null) {
            return;
        }
        if (config.version() != past.zxid().value()) {
            throw new Violation(
                    "I-CONFIG-CHAIN",
                    "leader %s proposes a configuration of version %s as %s",
                    leader,
                    Long.toHexString(config.version()),
                    past);
        }
        for (Past at = past.before(); !at.isCommitted(); at = at.before()) {
            if (in(at.txn()) != null) {
                throw new Violation(
                        "I-CONFIG-CHAIN",
                        "leader %s proposes configuration %s while %s is not committed",
                        leader,
                        past,
                        at);
            }
        }
        known.put(config.version(), config);
    }

    /// The configuration in a reconfig txn; null for any other txn.
    static @Nullable EnsembleConfig in(LoggedTxn logged) {
        if (!(logged.txn() instanceof Txn.SetData(OpCode type, String _, byte[] text, int _))
                || type != OpCode.RECONFIG
                || text == null) {
            return null;
        }
        try {
            return ConfigLines.parse(new String(text, StandardCharsets.UTF_8));
        } catch (MalformedConfigException e) {
            throw new Violation("I-CONFIG-CHAIN", "%s contains a malformed configuration: %s", logged, e);
        }
    }

    /// The version of the newest configuration in a history; 0 if there is none. For speed, the committed part
    /// is looked up instead of scanned.
    long newestIn(Past history) {
        Past at = history;
        while (!at.isCommitted()) {
            EnsembleConfig config = in(at.txn());
            if (config != null) {
                return config.version();
            }
            at = at.before();
        }
        for (Link link : links.reversed()) {
            if (link.isOfTxn()
                    && link.since().length() > 0
                    && at.length() >= link.since().length()) {
                return link.version();
            }
        }
        return 0;
    }

    // ---- commits

    /// Called before `past`, which extends the committed history `last`, is committed.
    ///
    /// @return the configurations that this commit activates, in order
    List<Link> links(Past last, Past past) {
        List<Link> found = new ArrayList<>();
        for (Past at = past; at != last; at = at.before()) {
            EnsembleConfig config = in(at.txn());
            if (config != null) {
                found.addFirst(new Link(new Voters(config), at));
            }
        }
        return found;
    }

    void inForce(Link link) {
        links.add(link);
    }

    /// A newly established leader completes a pending reconfiguration: the proposed configuration becomes
    /// active, even if its txn was lost.
    ///
    /// @return whether the leader's configuration came from a txn
    boolean completed(Configurations configurations, Past history) {
        EnsembleConfig config = configurations.current();
        boolean proposed = known.containsKey(config.version());
        if (proposed && config.version() > links.getLast().version()) {
            links.add(new Link(new Voters(config), history));
        }
        return proposed;
    }

    /// COMMITANDACTIVATE names the next leader.
    void designated(Subject leader, Past past, ServerId designated) {
        if (!designated.equals(leader.id())) {
            handOvers.put(past.epoch(), new HandOver(leader.id(), past));
        }
    }

    /// Called when a leader announces a commit.
    void committed(Subject leader, Past past) {
        HandOver over = handOvers.get(leader.epoch());
        if (over != null
                && over.from().equals(leader.id())
                && past.zxid().isAfter(over.at().zxid())) {
            throw new Violation(
                    "I-CONFIG-HANDOVER", "leader %s commits %s, but has handed over with %s", leader, past, over.at());
        }
        Link link = links.getLast();
        if (leader.isEstablished()
                && past.zxid().isAfter(link.since().zxid())
                && !link.voters().config().mayLead(leader.id())) {
            throw new Violation(
                    "I-CONFIG-LEADER",
                    "server %s commits %s, but may not lead since %s: %s",
                    leader,
                    past,
                    link.since(),
                    link.voters().config().text());
        }
    }

    /// The servers that lack an activated reconfiguration must not form a quorum of the previous configuration.
    void checkIntersect(Iterable<Subject> servers, Subject changed) {
        for (int i = 1; i < links.size(); i++) {
            Link link = links.get(i);
            boolean forgotten = link.isOfTxn()
                    && links.get(i - 1)
                            .voters()
                            .isQuorum(
                                    servers,
                                    server -> !server.isDamaged()
                                            && !server.shelf().history().contains(link.since()));
            if (forgotten) {
                throw new Violation(
                        "I-CONFIG-INTERSECT",
                        "after a change on the disk of server %s, a quorum of the previous configuration lacks %s",
                        changed,
                        link.since());
            }
        }
    }

    // ---- configurations in use

    /// Called when a server starts or changes its configurations.
    void goesBy(Subject server, Configurations configurations) {
        check(server, configurations.current(), "uses");
        check(server, configurations.lastSeen(), "has seen");
        long version = configurations.current().version();
        Zxid zxid = new Zxid(version);
        boolean ofTxn = version > 0 && !zxid.isEpochStart();
        if (ofTxn && links.stream().noneMatch(link -> link.version() == version)) {
            throw new Violation(
                    "I-CONFIG-CHAIN", "server %s uses configuration %s, which is not committed", server, zxid);
        }
    }

    /// Version 0 is a file written by an operator. A version of the form `epoch:0` is the initial
    /// configuration, stamped by the first leader.
    private void check(Subject server, EnsembleConfig config, String how) {
        if (config.version() == 0) {
            return;
        }
        EnsembleConfig proposed = known.get(config.version());
        if (proposed == null) {
            proposed = links.getFirst().voters().config().withVersion(config.version());
            if (!new Zxid(config.version()).isEpochStart()) {
                throw new Violation(
                        "I-CONFIG-CHAIN",
                        "server %s %s configuration %s, which was never proposed",
                        server,
                        how,
                        Long.toHexString(config.version()));
            }
        }
        if (!proposed.equals(config)) {
            throw new Violation(
                    "I-CONFIG-CHAIN",
                    "server %s %s [%s], but that version is [%s]",
                    server,
                    how,
                    config.text(),
                    proposed.text());
        }
    }
}
