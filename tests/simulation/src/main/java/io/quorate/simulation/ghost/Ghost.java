package io.quorate.simulation.ghost;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.Effect;
import io.quorate.replica.Event;
import io.quorate.replica.Recovered;
import io.quorate.simulation.report.Tally;
import io.quorate.simulation.report.Violation;
import io.quorate.simulation.world.ServerView;
import io.quorate.simulation.world.Witness;
import io.quorate.tree.Tree;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Checks the invariants of Zab. Tracks the leaders, the proposals, the content of each disk, the commits and
/// the applied txns. Throws a {@link Violation} at the first step that breaks an invariant.
///
/// It derives pending writes from the replica's effects, and durable writes from the storage's results. Of a
/// server's own reports, it trusts only the role and the phase.
public final class Ghost implements Witness {
    private final SortedMap<ServerId, Subject> servers = new TreeMap<>();
    private final Tally tally;
    private final EnsembleConfig config;
    private final Chain chain;
    private final Proposals proposals = new Proposals();
    private final Epochs epochs = new Epochs();
    private final Commits commits;
    private final Applied applied;
    private final Messages messages;
    private final Recoveries recoveries;
    private final Staleness staleness;
    private final Liveness liveness;
    private final Chatter chatter;
    private Consumer<String> completed = _ -> {};

    /// @param config the initial configuration
    /// @param tally counts the covered cases
    public Ghost(EnsembleConfig config, int tickMillis, int syncLimitTicks, Tally tally) {
        this.tally = tally;
        this.config = config;
        config.members().keySet().forEach(this::server);
        chain = new Chain(config, proposals.beginning());
        commits = new Commits(servers.values(), chain, proposals.beginning());
        applied = new Applied(servers.values(), proposals, commits);
        messages = new Messages(proposals, commits, epochs, chain, tally);
        recoveries = new Recoveries(proposals, tally);
        staleness = new Staleness(servers.values(), tickMillis, syncLimitTicks);
        chatter = new Chatter(tickMillis);
        liveness = new Liveness(chain, commits, TimeUnit.MILLISECONDS.toNanos((long) tickMillis * syncLimitTicks));
    }

    // ---- for other checkers

    /// Allows sessions without a createSession txn. {@link SessionWitness} checks those.
    public void expectLocalSessions() {
        commits.expectLocalSessions();
    }

    /// `listener` receives every txn as soon as it is known to be committed, in zxid order and without gaps.
    public void onCommit(Consumer<LoggedTxn> listener) {
        commits.listen(listener);
    }

    /// `listener` receives each configuration that a new leader activates, even if its txn was lost.
    public void onCompleted(Consumer<String> listener) {
        completed = listener;
    }

    public int committedCount() {
        return commits.count();
    }

    public Zxid lastCommitted() {
        return commits.last().zxid();
    }

    public boolean isCommitted(Zxid zxid) {
        Past past = proposals.find(zxid);
        return past != null && past.isCommitted();
    }

    /// The number of activated reconfigurations.
    public int configurationCount() {
        return chain.length();
    }

    /// How many epochs have been established.
    public int epochCount() {
        return epochs.establishedCount();
    }

    // ---- listener methods

    @Override
    public void started(ServerView server, Recovered recovered) {
        server(server.id()).appliesAhead(server.isForeign());
        started(server.id(), recovered);
        Subject subject = server(server.id());
        Configurations found = server.configurations();
        subject.papers().found(found, chain.newestIn(subject.shelf().history()));
        chain.goesBy(subject, found);
    }

    @Override
    public void configured(ServerView server, EnsembleConfig config) {
        server(server.id()).papers().lost();
    }

    @Override
    public void stopped(ServerView server, String why, boolean powerLost) {
        stopped(server.id(), why);
    }

    @Override
    public void damaged(ServerView server, String what) {
        damaged(server.id());
    }

    @Override
    public void stepped(ServerView server, Event event, List<Effect> effects) {
        stepped(server.id(), event, effects, server.tree());
    }

    @Override
    public void stored(ServerView server, Event answer) {
        stored(server.id(), answer);
    }

    @Override
    public void ended(Iterable<? extends ServerView> views) {
        liveness.check(views, servers);
    }

    // ---- the same by server id, for tests

    void started(ServerId id, Recovered recovered) {
        Subject server = server(id);
        recoveries.recovered(server, recovered);
        server.started(server.shelf().history());
        commits.checkDurable(server);
    }

    void stopped(ServerId id, String why) {
        Subject server = server(id);
        server.stopped(why);
        server.sequence().end();
        messages.stopped(server);
    }

    void damaged(ServerId id) {
        server(id).damaged();
        tally.count("disk damaged");
    }

    void stored(ServerId id, Event answer) {
        Subject server = server(id);
        Shelf shelf = server.shelf();
        Past before = shelf.history();
        long accepted = shelf.acceptedEpoch();
        long current = shelf.currentEpoch();
        int orders = shelf.orders();
        boolean replaced = shelf.answered(answer);
        server.papers().durable(orders - shelf.orders());
        if (replaced) {
            countDropped(before, shelf.history());
            commits.checkDurable(server);
        }
        switch (answer) {
            case Event.EpochsSaved _ -> epochs.saved(server, accepted, current);
            case Event.LogTruncated(Tree tree, var recent) -> {
                Applied.checkTree(server, shelf.history(), tree);
                recoveries.checkRecent(server, shelf.history(), recent);
            }
            default -> {
                // No further checks.
            }
        }
    }

    private void countDropped(Past before, Past now) {
        for (Past at = before; !at.isCommitted() && !now.contains(at); at = at.before()) {
            tally.count("proposal dropped");
        }
    }

    void stepped(ServerId id, Event event, List<Effect> effects, Tree tree) {
        Subject server = server(id);
        ServerState before = server.state();
        if (event instanceof Event.Tick(long nowNanos, long _)) {
            staleness.ticked(server, nowNanos);
        } else if (event instanceof Event.LogFlushed(Zxid zxid)) {
            server.contact().flushed(zxid);
        }
        messages.happened(server, event);
        for (Effect effect : effects) {
            if (effect instanceof Effect.StateChanged(ServerState state, String detail)
                    && state == ServerState.LEADING
                    && Subject.isBroadcast(detail)) {
                establish(server, state, detail);
                complete(server, effects);
            }
        }
        server.papers().stepBegins();
        effects.forEach(effect -> wanted(server, effect));
        applied.stepped(server, event, tree);
        effects.forEach(effect -> shown(server, effect, before));
    }

    /// Runs before the step's other effects, because a new leader's first proposals precede its state change.
    private void establish(Subject leader, ServerState state, String detail) {
        changed(leader, state, detail);
        Past history = leader.shelf().ordered();
        epochs.established(leader, history);
        commits.established(leader, history);
        checkMayLead(leader);
        leader.mended();
        tally.count(leader.appliesAhead() ? "epoch established by ZooKeeper" : "epoch established");
    }

    private void complete(Subject leader, List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.SaveConfigurations(Configurations next)) {
                Past history = leader.shelf().ordered();
                if (chain.completed(next, history)) {
                    completed.accept(next.current().text());
                }
                commits.checkHeld(leader, history, chain.inForce());
            }
        }
    }

    /// The server must be allowed to lead by its previous configuration or by the one that is active now.
    private void checkMayLead(Subject leader) {
        EnsembleConfig before = leader.papers().now().current();
        EnsembleConfig after = chain.inForce().config();
        if (!before.mayLead(leader.id()) && !after.mayLead(leader.id())) {
            throw new Violation(
                    "I-CONFIG-LEADER",
                    "server %s leads epoch %s, but the active configuration does not allow that: %s",
                    leader,
                    leader.epoch(),
                    after.text());
        }
    }

    private void wanted(Subject server, Effect effect) {
        switch (effect) {
            case Effect.Append(LoggedTxn txn) -> append(server, txn);
            case Effect.SaveEpochs(long accepted, long current) -> {
                epochs.claimed(server, current);
                server.shelf().saveEpochs(accepted, current);
            }
            case Effect.TruncateLog(Zxid zxid) -> truncate(server, zxid);
            case Effect.InstallSnapshot(Tree tree) -> install(server, tree);
            case Effect.ReplaceState _ ->
                throw new IllegalStateException("the simulation does not support restoring a snapshot");
            case Effect.Send(var link, var message) -> messages.sent(server, link, message);
            case Effect.DialLeader(var link, var leader, long _) -> messages.dialled(server, link, leader);
            case Effect.DialObserverMaster(var link, var master, long _) -> messages.dialled(server, link, master);
            case Effect.DropLink(var link) -> messages.dropped(server, link);
            case Effect.Notify(var to, var notification) -> {
                chatter.told(server, to);
                if (!server.papers().isNew()) {
                    // After a configuration change, the server may send one more vote before the election
                    // restarts.
                    epochs.voted(server, notification);
                }
            }
            case Effect.StateChanged(var state, var detail) -> changed(server, state, detail);
            case Effect.SaveConfigurations(Configurations next) -> {
                server.papers().checkForward(next);
                server.papers().ordered(next, server.shelf().orders());
                activated(server, next.current());
            }
            case Effect.Say _,
                    Effect.TakeSnapshot _,
                    Effect.SaveReaders _,
                    Effect.Reconfigured _,
                    Effect.HangUp _,
                    Effect.Negotiate _,
                    Effect.EndNegotiation _,
                    Effect.AcceptLearners _,
                    Effect.AcceptObservers _,
                    Effect.SendSnapshot _,
                    Effect.SurveyLog _,
                    Effect.SendLog _,
                    Effect.ElectionNews _,
                    Effect.Synchronised _,
                    Effect.SessionExpired _,
                    Effect.LocalSessionExpired _,
                    Effect.TxnTooLarge _,
                    Effect.Cleaning _,
                    Effect.QuotaExceeded _,
                    Effect.QuotaRefused _,
                    Effect.Restored _,
                    Effect.Answered _,
                    Effect.EphemeralsGone _,
                    Effect.Warning _ -> {
                // Irrelevant here, or checked after the step.
            }
        }
    }

    /// A leader that activates its own reconfiguration has committed it. It may have no learners to notify, and
    /// may step down in the same step.
    private void activated(Subject server, EnsembleConfig config) {
        Past change = proposals.find(new Zxid(config.version()));
        if (server.isEstablished() && change != null && server.shelf().ordered().contains(change)) {
            commits.commit(server, change);
        }
    }

    private void append(Subject server, LoggedTxn txn) {
        server.contact().appended(txn.zxid());
        Shelf shelf = server.shelf();
        Past end = shelf.ordered();
        if (server.isEstablished()) {
            Past proposed = proposals.propose(server, txn, end);
            chain.proposed(server, proposed);
            shelf.append(proposed);
            return;
        }
        Past past = proposals.require(txn, "logs", server);
        if (!txn.zxid().follows(end.zxid())) {
            throw new Violation("I-LOG-CONTIGUOUS", "server %s logs %s after %s", server, txn, end);
        }
        if (past.before() != end) {
            throw new Violation(
                    "I-PREFIX",
                    "server %s logs %s after %s, but its leader logged it after %s",
                    server,
                    txn,
                    end,
                    past.before());
        }
        shelf.append(past);
    }

    private void truncate(Subject server, Zxid zxid) {
        server.shelf().truncate(proposals.require(zxid, "truncates its log after", server));
    }

    private void install(Subject server, Tree tree) {
        Past received = proposals.require(tree.zxid(), "installs a snapshot at", server);
        Applied.checkTree(server, received, tree);
        server.shelf().install(received);
    }

    private void changed(Subject server, ServerState state, String detail) {
        if (server.isEstablished() && state == ServerState.LEADING) {
            // The leader passed through the earlier phases in this same step.
            return;
        }
        if (!server.detail().equals(detail)) {
            tally.count("role " + phase(server.detail()) + " -> " + phase(detail));
            server.changed(state, detail);
        }
        if (state == ServerState.LOOKING) {
            server.contact().forget();
        }
    }

    /// Strips the synchronization mode, such as ` - diff`.
    private static String phase(String detail) {
        int second = detail.indexOf(" - ", detail.indexOf(" - ") + 1);
        return second < 0 ? detail : detail.substring(0, second);
    }

    /// Checks an effect against the state after the step.
    private void shown(Subject server, Effect effect, ServerState before) {
        if (effect instanceof Effect.Say(var _, var message) && before == ServerState.LOOKING) {
            checkOwn(server, message);
        } else if (effect instanceof Effect.Say(var _, var message)) {
            commits.said(server, message, proposals);
            if (server.state() == before) {
                staleness.answered(server);
            }
        } else if (effect instanceof Effect.SaveConfigurations(Configurations next)) {
            chain.goesBy(server, next);
        } else if (effect instanceof Effect.TakeSnapshot(Tree tree)) {
            // A snapshot must not contain txns that could still be truncated.
            Past past = proposals.require(tree.zxid(), "takes a snapshot at", server);
            if (!past.isCommitted()) {
                throw new Violation(
                        "I-SNAPSHOT", "server %s takes a snapshot at %s, which is not committed", server, past);
            }
        }
    }

    /// A read-only server serves its own state, even if that is truncated later.
    private static void checkOwn(Subject server, ServerMessage message) {
        if (message instanceof ServerMessage.Reply(int _, Zxid zxid, var _, var _)
                && !zxid.equals(server.applied().zxid())) {
            throw new Violation(
                    "I-READ-ONLY",
                    "server %s has no leader and is at %s, but sends %s",
                    server,
                    server.applied(),
                    message);
        }
    }

    Subject server(ServerId id) {
        return servers.computeIfAbsent(id, _ -> new Subject(id, proposals.beginning(), config));
    }
}
