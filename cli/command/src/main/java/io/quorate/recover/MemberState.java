package io.quorate.recover;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.Fork;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.HistorySummary.Origin;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.runtime.survivor.Survivor;
import io.quorate.tree.NewestChange;
import io.quorate.tree.Tree;

/// What the election port of another member shows.
///
/// @param epoch the epoch of its history; 0 if it reports none
/// @param last its last zxid; likewise
/// @param recoveredEpoch the latest recovery that it knows of; 0 if there is none
record MemberState(ServerId server, Kind kind, long epoch, Zxid last, long recoveredEpoch, Origin origin) {
    private static final Origin UNKNOWN = new Origin(0, Long.MAX_VALUE);

    enum Kind {
        UNREACHABLE,
        /// Its port accepts connections, but does not reply.
        SILENT,
        /// It leads, or has a leader.
        LED,
        WITH_DATA,
        /// It has run alone without writes. Its history counts up to that point, but it cannot lead with it.
        WITH_BASE,
        /// It does not vote, because it has acknowledged writes alone.
        WITH_OWN_WRITES,
        /// It is new, or must not vote with its data.
        WITHOUT_DATA,
        /// It looks for a leader, and does not report its own history: an observer, or perhaps a ZooKeeper.
        UNKNOWN_DATA
    }

    static MemberState of(ServerId server, Kind kind) {
        return new MemberState(server, kind, 0, Zxid.ZERO, 0, UNKNOWN);
    }

    /// @param reply to a server that is not a member: a looking server then names its own history, not its vote
    static MemberState of(ServerId server, ElectionNotification reply) {
        Vote vote = reply.vote();
        long recovered = reply.report().recoveredEpoch();
        boolean isEmpty = vote.zxid().equals(Zxid.UNKNOWN) || (vote.zxid().equals(Zxid.ZERO) && vote.peerEpoch() == 0);
        HistorySummary history = reply.report().history();
        Origin origin = history == null ? UNKNOWN : history.origin();
        Fork fork = reply.report().forkOrNone();
        Kind kind;
        if (reply.state() != ServerState.LOOKING) {
            kind = Kind.LED;
        } else if (history != null && !history.damaged() && countsByBase(fork)) {
            return new MemberState(server, Kind.WITH_BASE, fork.baseEpoch(), fork.baseZxid(), recovered, origin);
        } else if (reply.report().rejoining() || isEmpty) {
            kind = fork.open() && fork.written() ? Kind.WITH_OWN_WRITES : Kind.WITHOUT_DATA;
        } else if (vote.leader().equals(server)) {
            return new MemberState(server, Kind.WITH_DATA, vote.peerEpoch(), vote.zxid(), recovered, origin);
        } else {
            kind = Kind.UNKNOWN_DATA;
        }
        return history == null
                ? new MemberState(server, kind, 0, Zxid.ZERO, recovered, origin)
                : new MemberState(server, kind, history.epoch(), history.last(), recovered, origin);
    }

    /// Whether a server has only been started alone, so that its last epochs hold no writes.
    private static boolean countsByBase(Fork fork) {
        return fork.open() && fork.kind() == Fork.Kind.ALONE && fork.hasBase() && !fork.written();
    }

    /// The stopped server on which the command runs. Other software may have added writes to its fork.
    static MemberState of(ServerId server, Survivor survivor) {
        Fork fork = survivor.fork();
        Tree tree = survivor.history().tree();
        // If a fork has writes of its own, no other history is simply newer.
        long epoch = fork.open() && fork.written() ? Long.MAX_VALUE : survivor.currentEpoch();
        Zxid last = tree.zxid();
        if (countsByBase(fork) && NewestChange.ofDataIn(tree).isAtMost(fork.baseZxid())) {
            epoch = Math.min(epoch, fork.baseEpoch());
            last = Zxid.min(last, fork.baseZxid());
        }
        return new MemberState(server, Kind.WITH_DATA, epoch, last, survivor.recoveredEpoch(), survivor.origin());
    }

    String description() {
        return switch (kind) {
            case UNREACHABLE -> "cannot be reached";
            case SILENT -> "accepts connections on its election port, but does not reply";
            case LED -> "leads or has a leader";
            case WITH_DATA, WITH_BASE -> "runs without a leader, with a history up to zxid " + last;
            case WITHOUT_DATA ->
                "runs without a leader, and has no data that it may vote with"
                        + (last.equals(Zxid.ZERO) ? "" : "; its files reach zxid " + last);
            case WITH_OWN_WRITES ->
                "has acknowledged writes alone, up to zxid " + last + ". A recovery here sets them aside";
            case UNKNOWN_DATA ->
                last.isAfter(Zxid.ZERO)
                        ? "runs without a leader, and is no candidate; its files reach zxid " + last
                        : "runs without a leader, and does not report its history; 'quorate log' shows it there";
        };
    }
}
