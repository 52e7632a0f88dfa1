package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.Progress;
import io.quorate.protocol.peer.Progress.EpochStart;
import io.quorate.protocol.peer.Progress.Mark;
import io.quorate.replica.Recovered;
import io.quorate.replica.Rejoin;
import io.quorate.replica.history.History;
import io.quorate.replica.membership.Membership;
import io.quorate.replica.peers.PeerReports;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// How far each server has come. The others' marks of this server show whether its files are an older copy. Its own
/// mark shows whether a leader lacks committed txns. Marks contain only what is committed and durable, so neither a
/// crash nor the truncation of uncommitted txns takes a server behind its mark.
final class Marks {
    /// A server that has missed more epochs notices lost writes only if the leader truncates them.
    private static final int MAX_EPOCHS = 8;

    private final ServerId self;
    private final History history;
    private final Membership membership;
    private final PeerReports reports;
    private final boolean syncsLog;
    private final long firstEpoch;
    private final Map<ServerId, Mark> marks = new TreeMap<>();
    /// The epochs in each member's last report.
    private final Map<ServerId, List<EpochStart>> reportedEpochs = new TreeMap<>();

    private List<EpochStart> epochs = List.of();

    /// Marks of this server up to this one are no news: its files had come so far, or it has already acted on them.
    private Mark accounted;

    private boolean hasJoined;
    private boolean hasSynchronized;

    /// Whether the own mark is of damaged files, which are not loaded.
    private boolean isDamaged;

    /// Whether the own mark is of this process. One from disk may be older than the others' mark of this server.
    private boolean isOwnCurrent;

    Marks(ServerId self, Recovered recovered, History history, Membership membership, PeerReports reports) {
        this.self = self;
        this.history = history;
        this.membership = membership;
        this.reports = reports;
        syncsLog = recovered.syncsLog();
        firstEpoch = history.currentEpoch();
        isDamaged = recovered.rejoin() == Rejoin.DAMAGED;
        // Otherwise the progress is left over from a history that is gone, or that an operator has shortened.
        if ((history.currentEpoch() > 0 || isDamaged) && !recovered.declaredNew()) {
            marks.putAll(recovered.progress().marks());
            epochs = recovered.progress().epochs().stream()
                    .filter(start -> start.epoch() <= history.currentEpoch() || isDamaged)
                    .toList();
        }
        // The mark of a standalone server is no zxid.
        marks.values().removeIf(mark -> mark.zxid().counter() > Zxid.LAST_COUNTER);
        // In a directory that was copied from another server, the roster has that server's time.
        long joined = reports.joinedMillis();
        accounted = new Mark(end(), joined == 0 ? 0 : Math.max(joined, own().joinedMillis()));
    }

    /// Whether this server has taken a leader's history since its start, even if the link failed before it was durable.
    boolean hasSynchronized() {
        return hasSynchronized || history.currentEpoch() > firstEpoch;
    }

    /// The voters that have marks, if an edit has removed several of them since this server last had a leader.
    Set<ServerId> votersBeforeEdit() {
        boolean isEdited = marks.keySet().stream().filter(this::isFormerVoter).count() > 1;
        return isEdited && !membership.isReconfigurable() ? marks.keySet() : Set.of();
    }

    private boolean isFormerVoter(ServerId server) {
        return !server.equals(self) && !membership.configurations().isVoter(server);
    }

    private Zxid end() {
        return Zxid.max(history.lastLogged(), Zxid.startOf(history.currentEpoch()));
    }

    private Mark own() {
        return marks.getOrDefault(self, Mark.NONE);
    }

    /// The last epoch that this server has seen established.
    long lastEpoch() {
        return Math.max(
                own().zxid().epoch(), epochs.isEmpty() ? 0 : epochs.getLast().epoch());
    }

    Progress toSave() {
        return new Progress(marks, epochs);
    }

    Progress toSaveAsStandalone() {
        return new Progress(Map.of(self, Mark.ofStandalone(history.currentEpoch())), epochs);
    }

    Progress toReport() {
        Map<ServerId, Mark> reported = new TreeMap<>(marks);
        if (!isOwnCurrent) {
            reported.remove(self);
        }
        return new Progress(reported, epochs);
    }

    /// A mark replaces a higher one: its server has a leader's history, so the ensemble was restored as a whole. That
    /// is also why marks are not passed on.
    ///
    /// @return whether the mark of `member` has changed
    boolean onReport(ServerId member, Progress theirs) {
        List<EpochStart> all = theirs.epochs();
        reportedEpochs.put(member, all.subList(Math.max(0, all.size() - MAX_EPOCHS), all.size()));
        marks.keySet().removeIf(server -> hasSynchronized && isFormerVoter(server));
        Mark mark = theirs.marks().get(member);
        return mark != null && membership.configurations().isVoter(member) && !mark.equals(marks.put(member, mark));
    }

    /// Whether the leader's packet tells each voter all that is new since this server has announced `before`.
    boolean areCoveredBy(PeerMessage.InSync packet, Progress before) {
        Zxid shared = packet.sharedMark();
        for (ServerId voter : membership.configurations().voterIds()) {
            Mark mark = marks.getOrDefault(voter, Mark.NONE);
            Mark announced = before.markOf(voter);
            if (!packet.voters().contains(voter)
                    || mark.zxid().isAfter(shared)
                    || mark.joinedMillis() != announced.joinedMillis()
                    || announced.zxid().epoch() != shared.epoch()) {
                return false;
            }
        }
        return true;
    }

    /// @return whether a mark has changed
    boolean raiseOthersTo(Zxid shared) {
        boolean changes = false;
        for (ServerId voter : membership.configurations().voterIds()) {
            Mark mark = marks.get(voter);
            if (mark != null && !voter.equals(self) && shared.isAfter(mark.zxid())) {
                marks.put(voter, new Mark(shared, mark.joinedMillis()));
                changes = true;
            }
        }
        return changes;
    }

    /// Whether the last epoch in which this server has txns is a part of the history of `member`.
    boolean isLastEpochKnownTo(@Nullable ServerId member) {
        return member != null
                && !epochs.isEmpty()
                && epochs.getLast().epoch() >= history.lastLogged().epoch()
                && reportedEpochs.getOrDefault(member, List.of()).contains(epochs.getLast());
    }

    /// Whether this server had come further than its files show. True only once for each mark.
    boolean takeProofOfRollback(Mark known) {
        long epoch = accounted.zxid().epoch();
        if (hasSynchronized && history.lastLogged().epoch() == epoch) {
            // A shared mark may include txns that this server has acknowledged, and has not seen committed.
            account(new Mark(history.lastLogged(), 0));
        }
        // Epochs and the roster are synced also with `forceSync=no`.
        boolean isBehind = (syncsLog
                        ? known.zxid().isAfter(accounted.zxid())
                        : known.zxid().epoch() > epoch)
                || (known.zxid().epoch() == epoch
                        && accounted.joinedMillis() != 0
                        && known.joinedMillis() > accounted.joinedMillis());
        if (isBehind) {
            account(known);
        }
        return isBehind;
    }

    private void account(Mark mark) {
        accounted = new Mark(
                Zxid.max(accounted.zxid(), mark.zxid()), Math.max(accounted.joinedMillis(), mark.joinedMillis()));
    }

    /// This server is about to save an epoch, which makes the roster durable before any mark has the new time.
    void onJoining(long wallMillis) {
        if (!hasJoined) {
            hasJoined = true;
            reports.setJoinedMillis(Math.max(wallMillis, accounted.joinedMillis() + 1));
        }
    }

    /// This server has the history of `leader`, or has established an epoch itself.
    void onSynchronized(ServerId leader, long wallMillis) {
        hasSynchronized = true;
        account(new Mark(end(), 0));
        marks.keySet().removeIf(this::isFormerVoter);
        if (leader.equals(self)) {
            List<EpochStart> next = new ArrayList<>(epochs);
            next.add(new EpochStart(history.currentEpoch(), history.lastLogged(), wallMillis));
            epochs = List.copyOf(next.subList(Math.max(0, next.size() - MAX_EPOCHS), next.size()));
        } else {
            adoptEpochsOf(leader);
        }
    }

    /// @return whether they have changed
    boolean adoptEpochsOf(ServerId leader) {
        List<EpochStart> theirs = reportedEpochs.getOrDefault(leader, List.of());
        boolean changes = !theirs.isEmpty() && !theirs.equals(epochs);
        epochs = changes ? theirs : epochs;
        return changes;
    }

    /// Raises the own mark to the last applied txn. Only in the broadcast phase are all applied txns committed.
    ///
    /// @return whether the own mark has changed
    boolean advance() {
        Zxid applied = history.appliedAndDurable();
        Zxid reached = applied.epoch() < history.currentEpoch() ? Zxid.startOf(history.currentEpoch()) : applied;
        if (isOwnCurrent && reached.equals(own().zxid())) {
            return false;
        }
        isOwnCurrent = true;
        marks.put(self, new Mark(reached, reports.joinedMillis()));
        account(own());
        return true;
    }

    /// The history is replaced by one that does not continue it.
    void forgetOwnHistory() {
        marks.remove(self);
        epochs = List.of();
        isDamaged = false;
    }

    /// This server begins or takes a history with another id.
    void forgetAll() {
        forgetOwnHistory();
        marks.clear();
        accounted = new Mark(Zxid.ZERO, accounted.joinedMillis());
    }

    /// The last txn of this history that is known to be committed; {@link Zxid#ZERO} if there is none.
    Zxid committed() {
        Zxid mark = own().zxid();
        Zxid last = history.lastLogged();
        if (isDamaged) {
            // An epoch without txns has committed the history with which it began.
            return Stream.concat(
                            Stream.of(mark),
                            epochs.stream()
                                    .filter(start -> start.epoch() <= mark.epoch())
                                    .map(EpochStart::after))
                    .filter(zxid -> !zxid.isEpochStart())
                    .reduce(Zxid.ZERO, Zxid::max);
        }
        if (mark.epoch() != history.currentEpoch() || (mark.isAfter(last) && !mark.isEpochStart())) {
            return Zxid.ZERO;
        }
        Zxid committed = mark.isAfter(last) ? last : mark;
        return committed.isEpochStart() ? Zxid.ZERO : committed;
    }

    /// Whether the history of `member` lacks {@link #committed}.
    boolean isCommittedMissingOn(ServerId member) {
        Zxid txn = committed();
        return txn.isAfter(Zxid.ZERO)
                && reportedEpochs.getOrDefault(member, List.of()).stream()
                        .anyMatch(theirs -> theirs.excludes(txn, epochs));
    }

    List<EpochStart> epochs() {
        return epochs;
    }
}
