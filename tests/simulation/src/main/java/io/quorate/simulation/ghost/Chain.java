package io.quorate.simulation.ghost;

import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.simulation.Violation;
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

/// The configurations that were ever proposed, and those that came into force, one after the other.
/// What a txn says of them is read once, when it is proposed; what servers say later must agree.
/// I-CONFIG-CHAIN, I-CONFIG-INTERSECT.
final class Chain {
    /// A configuration in force, and the history that made it so.
    record Link(Voters voters, Past since) {
        long version() {
            return voters.config().version();
        }

        /// Whether the last txn of that history has brought it.
        boolean isOfTxn() {
            return since.zxid().value() == version();
        }
    }

    /// Where a reconfiguration has handed over to another leader.
    private record HandOver(ServerId from, Past at) {}

    private final Map<Long, EnsembleConfig> known = new HashMap<>();
    private final List<Link> links = new ArrayList<>();
    private final Map<Long, HandOver> handOvers = new HashMap<>();

    Chain(EnsembleConfig first, Past beginning) {
        links.add(new Link(new Voters(first), beginning));
    }

    /// Who decides now.
    Voters inForce() {
        return links.getLast().voters();
    }

    /// How many reconfigurations have come into force.
    int length() {
        return links.size() - 1;
    }

    // ---- proposals

    /// A leader proposes a txn.
    ///
    /// @param past the history with it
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

    /// The configuration that a txn brings; null if it brings none.
    static @Nullable EnsembleConfig in(LoggedTxn logged) {
        if (!(logged.txn() instanceof Txn.SetData(OpCode type, String _, byte[] text, int _))
                || type != OpCode.RECONFIG
                || text == null) {
            return null;
        }
        try {
            return ConfigLines.parse(new String(text, StandardCharsets.UTF_8));
        } catch (MalformedConfigException e) {
            throw new Violation("I-CONFIG-CHAIN", "%s brings a configuration that cannot be read: %s", logged, e);
        }
    }

    /// The newest configuration that a history brings, as its version; 0 if it brings none. What is
    /// committed is looked up, so that this takes no time.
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

    /// A history is about to be committed that begins with all that is.
    ///
    /// @return the configurations that come into force by it, each with what must be held by whom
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

    /// A leader whose epoch is established ends what another has begun: a proposed configuration
    /// comes into force, even if its txn has been lost.
    ///
    /// @return whether it is that of a txn
    boolean completed(Configurations configurations, Past history) {
        EnsembleConfig config = configurations.current();
        boolean proposed = known.containsKey(config.version());
        if (proposed && config.version() > links.getLast().version()) {
            links.add(new Link(new Voters(config), history));
        }
        return proposed;
    }

    /// COMMITANDACTIVATE names who leads from now on.
    void designated(Subject leader, Past past, ServerId designated) {
        if (!designated.equals(leader.id())) {
            handOvers.put(past.epoch(), new HandOver(leader.id(), past));
        }
    }

    /// A leader says that something is committed.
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

    /// Nobody who does not know of a configuration may find enough others who do not.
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
                        "since the disk of server %s has changed a quorum of the configuration before %s lacks it",
                        changed,
                        link.since());
            }
        }
    }

    // ---- what servers go by

    /// A server goes by other configurations than before, or was started with them.
    void goesBy(Subject server, Configurations configurations) {
        check(server, configurations.current(), "goes by");
        check(server, configurations.lastSeen(), "has seen");
        long version = configurations.current().version();
        Zxid zxid = new Zxid(version);
        boolean ofTxn = version > 0 && !zxid.isEpochStart();
        if (ofTxn && links.stream().noneMatch(link -> link.version() == version)) {
            throw new Violation(
                    "I-CONFIG-CHAIN", "server %s goes by configuration %s, which is not committed", server, zxid);
        }
    }

    /// Version 0 is what an operator has written; the first version of an epoch is given to what
    /// was there before.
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
                        "server %s %s configuration %s, which nobody has proposed",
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
