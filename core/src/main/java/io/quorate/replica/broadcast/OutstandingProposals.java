package io.quorate.replica.broadcast;

import io.quorate.model.Invariant;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.replica.context.ServerContext;
import io.quorate.replica.history.History;
import io.quorate.replica.membership.Membership;
import io.quorate.replica.membership.Oracle;
import io.quorate.replica.step.ReplicaClock;
import io.quorate.replica.synchronization.Learner;
import io.quorate.tree.Applied;
import io.quorate.zab.broadcast.Acks;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Sends the leader's proposals, counts their acknowledgements and commits them. A reconfiguration is committed
/// in the same way, and may designate another leader.
public final class OutstandingProposals {
    private final ServerId self;
    private final History history;
    private final Membership membership;
    private final Oracle oracle;
    private final ReplicaClock clock;
    private final Collection<Learner> learners;
    private final Acks acks = new Acks();
    private final ProposalWindow window;
    private final EarlyCommits early;

    /// Proposed and not committed, oldest first.
    private final ArrayDeque<LoggedTxn> outstanding = new ArrayDeque<>();

    private Zxid committed = Zxid.ZERO;

    /// The zxid of the uncommitted reconfiguration, if any. It and all later txns need a quorum in both the old
    /// and the new configuration.
    private Zxid reconfigZxid = Zxid.UNKNOWN;

    private @Nullable ServerId successor;
    private boolean closed;

    public OutstandingProposals(ServerContext context, Collection<Learner> learners) {
        self = context.settings().self();
        history = context.history();
        membership = context.membership();
        oracle = context.oracle();
        clock = context.clock();
        this.learners = learners;
        early = new EarlyCommits(context, learners);
        window = new ProposalWindow(context.settings().maxBacklogBytes());
    }

    public EarlyCommits early() {
        return early;
    }

    ProposalWindow window() {
        return window;
    }

    public Collection<Learner> learners() {
        return learners;
    }

    /// Starts the epoch. A quorum has the leader's history up to `zxid`.
    void start(Zxid zxid) {
        committed = zxid;
        onLogFlushed();
    }

    /// Counts this server's durable log as its acknowledgement.
    public void onLogFlushed() {
        acks.onAck(self, history.durable());
    }

    public Zxid committed() {
        return committed;
    }

    public boolean hasCommitted(Zxid zxid) {
        return zxid.isAtMost(committed);
    }

    /// Whether the leader may propose another batch of its own txns. Busy clients leave it one batch at a time.
    boolean hasRoomAfter(Zxid lastBatch) {
        return hasCommitted(lastBatch) || window.isMostlyFree();
    }

    public int outstanding() {
        return outstanding.size();
    }

    // ---- proposals

    /// Appends `txn` to the local log and sends it to all followers that have been sent NEWLEADER.
    ///
    /// @param applied the result of applying the txn
    void propose(LoggedTxn txn, Applied applied) {
        if (txn.txn().type() == OpCode.RECONFIG) {
            // The configuration must be on disk before the txn that proposes it.
            proposeConfig(txn);
        }
        outstanding.add(txn);
        window.onProposed(ProposalWindow.costOf(txn));
        window.bytes().onProposed(txn.encoded().length);
        history.append(txn, applied);
        PeerMessage.Proposal proposal = new PeerMessage.Proposal(txn);
        for (Learner learner : learners) {
            if (learner.isAtLeast(Learner.Stage.SYNCHRONIZING) && !learner.isObserver()) {
                sendProposal(learner, proposal);
            }
        }
    }

    private void sendProposal(Learner learner, PeerMessage.Proposal proposal) {
        learner.send(proposal);
        if (!learner.isObserver()) {
            learner.onProposalSent(proposal.txn().zxid(), clock.nowNanos());
        }
    }

    // ---- synchronizing a learner

    /// Sends the learner the txns that it lacks and that are logged but not yet applied here. Some may be committed.
    public void sendPending(Learner learner) {
        for (LoggedTxn txn : history.pending()) {
            boolean isCommitted = txn.zxid().isAtMost(committed);
            if (txn.zxid().isAtMost(learner.syncedZxid()) || (learner.isObserver() && !isCommitted)) {
                continue;
            }
            sendProposal(learner, new PeerMessage.Proposal(txn));
            if (isCommitted) {
                learner.send(new PeerMessage.Commit(txn.zxid()));
            }
        }
    }

    // ---- from acknowledgement to commit

    public void onAck(Learner learner, Zxid zxid) {
        learner.onAck(zxid);
        if (learner.server() != null && !learner.isObserver()) {
            acks.onAck(learner.server(), zxid);
        }
    }

    /// The last zxid that `server` has acknowledged.
    public Zxid ackedBy(ServerId server) {
        return acks.of(server);
    }

    public void removeAcksOf(ServerId server) {
        acks.remove(server);
    }

    /// Commits all proposals that a quorum has acknowledged.
    ///
    /// @param before called with each zxid just before its commit is sent
    void commitAcknowledged(Consumer<Zxid> before) {
        Zxid committable = committableZxid();
        while (successor == null
                && !outstanding.isEmpty()
                && outstanding.getFirst().zxid().isAtMost(committable)) {
            LoggedTxn txn = outstanding.removeFirst();
            window.onCommitted(ProposalWindow.costOf(txn));
            window.bytes().onCommitted(txn.encoded().length);
            before.accept(txn.zxid());
            if (txn.zxid().equals(reconfigZxid)) {
                commitReconfig(txn);
                committable = committableZxid();
            } else {
                commit(txn);
            }
        }
    }

    /// Lets followers commit up to `limit` by themselves, but nothing that needs the quorum of another configuration.
    void allowEarlyCommits(Zxid limit) {
        if (!isClosed() && reconfigZxid.equals(Zxid.UNKNOWN)) {
            early.announce(limit);
        }
    }

    /// The configurations whose quorums are required now. A synchronized voter must acknowledge even if
    /// the oracle permits leading alone.
    public Configurations quorumConfigs() {
        return oracle.applies()
                ? oracle.quorumConfigs(learners.stream().anyMatch(this::isSynchronizedVoter))
                : membership.configurations();
    }

    /// Whether this server and the synchronized learners that pass `filter` form a quorum.
    public boolean isQuorumWith(Predicate<Learner> filter) {
        List<ServerId> servers = Learner.servers(
                learners, learner -> learner.isAtLeast(Learner.Stage.SYNCHRONIZED) && filter.test(learner));
        servers.add(self);
        return quorumConfigs().isQuorum(servers);
    }

    private boolean isSynchronizedVoter(Learner learner) {
        return learner.isAtLeast(Learner.Stage.SYNCHRONIZED)
                && learner.server() != null
                && membership.config().isVoter(learner.server());
    }

    /// The highest zxid that may be committed.
    private Zxid committableZxid() {
        Zxid committable = acks.ackedByQuorum(quorumConfigs().current());
        if (reconfigZxid.equals(Zxid.UNKNOWN) || reconfigZxid.isAfter(committable)) {
            return committable;
        }
        Zxid ackedInNewConfig = acks.ackedByQuorum(membership.configurations().lastSeen());
        // Txns proposed before the reconfiguration need only the old quorum.
        return ackedInNewConfig.isAfter(committable)
                ? committable
                : Zxid.max(ackedInNewConfig, new Zxid(reconfigZxid.value() - 1));
    }

    private void commit(LoggedTxn txn) {
        sendCommit(txn, new PeerMessage.Commit(txn.zxid()), new PeerMessage.Inform(txn));
    }

    private void sendCommit(LoggedTxn txn, PeerMessage.FromLeader toFollowers, PeerMessage.FromLeader toObservers) {
        committed = txn.zxid();
        for (Learner learner : learners) {
            if (learner.isAtLeast(Learner.Stage.SYNCHRONIZING) && committed.isAfter(learner.syncedZxid())) {
                learner.send(learner.isObserver() ? toObservers : toFollowers);
            }
        }
    }

    // ---- reconfiguration

    private void proposeConfig(LoggedTxn reconfiguration) {
        reconfigZxid = reconfiguration.zxid();
        EnsembleConfig config = Membership.proposedBy(reconfiguration);
        membership.propose(
                Invariant.requireNonNull(config, "a reconfiguration without a configuration: %s", reconfiguration));
    }

    /// Activates the new configuration and sends the commit to the learners. If another server is to lead, this
    /// is the last txn that this leader commits.
    private void commitReconfig(LoggedTxn reconfiguration) {
        reconfigZxid = Zxid.UNKNOWN;
        EnsembleConfig before = membership.config();
        EnsembleConfig after = membership.configurations().lastSeen();
        ServerId leader = Reconfiguration.chooseLeader(self, before, after, acks);
        sendCommit(
                reconfiguration,
                new PeerMessage.CommitAndActivate(reconfiguration.zxid(), leader),
                new PeerMessage.InformAndActivate(reconfiguration, leader));
        membership.activate(after);
        if (!leader.equals(self)) {
            successor = leader;
        }
    }

    /// Stops new proposals. Outstanding proposals may still be committed.
    public void close() {
        closed = true;
    }

    /// Whether new proposals are stopped, by {@link #close} or because a reconfiguration has designated another
    /// leader.
    public boolean isClosed() {
        return closed || successor != null;
    }

    /// The leader that a committed reconfiguration has designated, once its txn is applied here; otherwise null.
    @Nullable
    public ServerId successor() {
        return successor != null && committed.isAtMost(history.tree().zxid()) ? successor : null;
    }
}
