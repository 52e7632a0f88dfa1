package io.quorate.replica.voting;

import io.quorate.model.Acl;
import io.quorate.model.Stat;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.HistorySummary.Condition;
import io.quorate.protocol.peer.Holding;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.peer.Lineage.Origin;
import io.quorate.replica.Rejoin;
import io.quorate.replica.Settings;
import io.quorate.replica.history.History;
import io.quorate.replica.membership.Membership;
import io.quorate.replica.peers.PeerReports;
import io.quorate.replica.step.ReplicaClock;
import io.quorate.tree.Tree;
import io.quorate.tree.Znode;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.List;
import java.util.Objects;

/// Describes this server's history, and gives it another id whenever it parts from the history of the other servers.
///
/// @param readable the last txn in damaged files
record OwnHistory(
        Settings settings,
        Zxid readable,
        History history,
        Membership membership,
        PeerReports reports,
        Marks marks,
        VotingRight right,
        ReplicaClock clock) {
    private static final long INITIAL_ZNODES = Tree.initial().znodeCount();

    Lineage lineage() {
        return reports.lineage();
    }

    boolean hasTxns() {
        return history.lastLogged().isAfter(Zxid.ZERO);
    }

    boolean isEmpty() {
        return history.currentEpoch() == 0 && !hasTxns();
    }

    /// Finds out what has happened to the directory since this release last used it.
    void onStart() {
        Lineage saved = lineage();
        long epoch = history.currentEpoch();
        if (saved.isNew() ? epoch > saved.aloneEpoch() : epoch > marks.lastEpoch()) {
            // This release leaves a record of each epoch, so ZooKeeper may have run the last one.
            reports.setLineage(saved.continuedByZooKeeper());
        }
        if (settings.standalone() || !settings.guards().healsFromPeers()) {
            return;
        }
        // Only a standalone ZooKeeper stays in epoch 0.
        if (lineage().origin() == Origin.STANDALONE || (saved.id() == 0 && epoch == 0 && hasTxns())) {
            // With the epoch, a member that has run alone without any txn does not get its former id back.
            long digest = history.tree().digest().treeDigest();
            part(Origin.SEED, Lineage.seedOf(history.lastLogged(), digest) - epoch);
            if (right.reason() == Rejoin.NONE && !isWritten()) {
                history.discard(0);
                forget();
            }
        }
        Origin origin = lineage().origin();
        if (isQuorumAlone() && !isEmpty() && origin != Origin.ONLY_VOTER && origin != Origin.RECOVERY && !isAgreed()) {
            part(Origin.ONLY_VOTER, randomSeed());
        }
        if (lineage().isNew()) {
            membership.forgetRecoveredTree();
        }
    }

    boolean isQuorumAlone() {
        return membership.config().isQuorum(List.of(settings.self()));
    }

    /// Whether the history itself has this server as its only voter, and not just a file that an operator can edit.
    /// Without reconfiguration, the record may be from before the ensemble grew. It then counts only for
    /// ZooKeeper's data, and for a server that merely outweighs the others.
    private boolean isAgreed() {
        EnsembleConfig config = membership.config();
        boolean outweighs = config.voterIds().stream().filter(config::mayLead).count() > 1;
        EnsembleConfig recorded = membership.isReconfigurable() || lineage().id() == 0 || outweighs
                ? membership.tryParse(history.tree().configText())
                : null;
        return recorded != null && recorded.isQuorum(List.of(settings.self()));
    }

    private long randomSeed() {
        return settings.seed() + clock.wallMillis();
    }

    /// Takes another id. Only an only voter knows where it has parted: the others may have txns of their own since.
    private void part(Origin origin, long seed) {
        Zxid partedAt = origin == Origin.ONLY_VOTER ? history.lastLogged() : Zxid.ZERO;
        long seenEpoch = origin == Origin.APART ? lineage().ancestry().seenEpoch() : 0;
        var ancestry = new Lineage.Ancestry(lineage().ids(), partedAt, 0, seenEpoch);
        forget();
        reports.setLineage(Lineage.begin(origin, history.currentEpoch(), seed).withAncestry(ancestry));
    }

    /// The marks of one history say nothing about another.
    void forget() {
        marks.forgetAll();
        membership.forgetRecoveredTree();
        reports.setLineage(Lineage.NONE);
    }

    /// A quorum serves without this history's epochs. They must not overrule it in a later election.
    void setApart() {
        part(Origin.APART, randomSeed());
    }

    /// This server leads `epoch`, and has not adopted it yet.
    void beforeLeading(long epoch) {
        if (settings.standalone()) {
            reports.setLineage(lineage().withOrigin(Origin.STANDALONE, epoch));
            return;
        }
        if (isEmpty() || lineage().awaitsFirstLeader()) {
            drawId();
        }
        if (isQuorumAlone()) {
            reports.setLineage(
                    lineage().withOrigin(lineage().isNew() ? lineage().origin() : Origin.ONLY_VOTER, epoch));
        }
    }

    /// Once this server has begun an epoch with other voters, they may have gone on without it.
    void onLooking() {
        if (history.currentEpoch() > lineage().aloneEpoch()) {
            reports.setLineage(lineage().asShared());
        }
    }

    /// Gives a history without an id one. The leader draws it only when no voter can have another one.
    ///
    /// @param side the other voters with this server's leader
    void name(List<Answer> side, boolean isLeading) {
        List<Answer> voting = side.stream()
                .filter(other -> !other.isZooKeeper() && other.history().votes() && !other.isForeignTo(answer()))
                .toList();
        voting.stream()
                .map(Answer::lineage)
                .filter(theirs -> theirs.id() != 0)
                .findFirst()
                .ifPresent(this::adopt);
        if (isLeading
                && lineage().id() == 0
                && voting.size() + 1 == membership.configurations().voterIds().size()) {
            drawId();
            onZooKeeperHasCopy();
        }
    }

    private void drawId() {
        reports.setLineage(lineage().withId(Lineage.idFrom(randomSeed())));
    }

    /// Call in the broadcast phase. A reconfiguration changes whether the history is new, but never its id.
    void onMembers() {
        if (!settings.standalone() && lineage().isNew() != isQuorumAlone()) {
            Lineage alone = lineage().withOrigin(Origin.ONLY_VOTER, history.currentEpoch());
            reports.setLineage(isQuorumAlone() ? alone : lineage().asShared());
        }
    }

    /// This server has the history of a server with that lineage.
    void adopt(Lineage theirs) {
        Lineage own = lineage();
        boolean hasHadZooKeeper = own.hasHadZooKeeper() && own.id() == theirs.id();
        reports.setLineage(hasHadZooKeeper ? theirs.asShared().withZooKeeper() : theirs.asShared());
    }

    /// Otherwise a restored server that starts late would wait for `quorate rejoin`.
    void takeIdIfLagging(Answer leader) {
        if (leader.lineage().id() != lineage().id() && answer().lagsBehind(leader)) {
            reports.setLineage(leader.lineage());
        }
    }

    void onZooKeeperHasCopy() {
        reports.setLineage(lineage().withZooKeeper());
    }

    private boolean isWritten() {
        Znode root = Objects.requireNonNull(history.tree().find("/"));
        Stat stat = root.stat();
        // A hardened server closes the root by itself.
        boolean hasOwnAcl = stat.aversion() > (root.acl().equals(Acl.READ_ONLY) ? 1 : 0);
        return stat.pzxid() > 0
                || stat.mzxid() > 0
                || hasOwnAcl
                || history.tree().znodeCount() > INITIAL_ZNODES;
    }

    Answer answer() {
        return answer(false);
    }

    /// @param hasDetails whether to find the last write, which may visit every znode
    Answer answer(boolean hasDetails) {
        Condition condition = switch (right.reason()) {
            case NONE -> Condition.INTACT;
            case EMPTY -> Condition.INCOMPLETE;
            case OUTDATED -> Condition.OUTDATED;
            case DAMAGED -> Condition.DAMAGED;
            // A leader may count on the accepted epoch before the marker shows that the files are set aside.
            case SUPERSEDED -> isEmpty() ? Condition.INCOMPLETE : Condition.GIVEN_UP;
        };
        boolean isDamaged = condition == Condition.DAMAGED;
        Zxid last = isDamaged ? readable : history.lastLogged();
        long inDamagedFiles = isDamaged ? Math.max(readable.epoch(), marks.lastEpoch()) : 0;
        long known = condition == Condition.GIVEN_UP ? 0 : Math.max(history.acceptedEpoch(), inDamagedFiles);
        var summary = new HistorySummary(
                condition,
                isDamaged ? readable.epoch() : history.currentEpoch(),
                last,
                isDamaged ? marks.committed() : Zxid.ZERO,
                right.state() instanceof VotingState.Voting,
                isDamaged || isWritten(),
                Math.min(Math.max(known, right.rollCallEpoch()), Integer.MAX_VALUE),
                hasDetails && !isDamaged ? history.holding() : Holding.upTo(last));
        boolean isIdFinal = !isDamaged || inDamagedFiles > 0 || lineage().isNew();
        return new Answer(settings.self(), summary, isIdFinal ? lineage() : Lineage.NONE, false, marks.epochs());
    }
}
