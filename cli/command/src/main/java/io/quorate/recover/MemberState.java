package io.quorate.recover;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.HistorySummary;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.voting.Answer;
import io.quorate.runtime.survivor.Survivor;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.MalformedConfigException;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/// What the election port of another member shows.
///
/// @param answer null if it shows no history
/// @param members its member list; null if it shows none
record MemberState(
        ServerId server,
        Kind kind,
        @Nullable Answer answer,
        @Nullable EnsembleConfig members) {

    enum Kind {
        UNREACHABLE,
        /// Its port accepts connections, but does not reply.
        SILENT,
        /// It leads, or has a leader.
        LED,
        WITH_DATA,
        /// It is new, or must not vote with its data.
        WITHOUT_DATA,
        /// It looks for a leader, and does not report its own history: a ZooKeeper observer.
        UNKNOWN_DATA
    }

    static MemberState of(ServerId server, Kind kind) {
        return new MemberState(server, kind, null, null);
    }

    /// @param reply to a server that is not a member: a looking ZooKeeper then names its own history, not its vote
    static MemberState of(ServerId server, ElectionNotification reply) {
        Answer answer = Answer.of(server, reply);
        EnsembleConfig members = parse(reply.config());
        if (reply.state() != ServerState.LOOKING) {
            return new MemberState(server, Kind.LED, answer, members);
        }
        if (answer != null && answer.isZooKeeper() && !reply.vote().leader().equals(server)) {
            return new MemberState(server, Kind.UNKNOWN_DATA, null, members);
        }
        boolean hasData =
                answer != null && answer.hasHistory() && answer.history().isIntact();
        return new MemberState(server, hasData ? Kind.WITH_DATA : Kind.WITHOUT_DATA, answer, members);
    }

    /// The stopped server on which the command runs.
    static MemberState of(ServerId server, Survivor survivor) {
        return new MemberState(
                server,
                Kind.WITH_DATA,
                survivor.answer(server),
                parse(survivor.history().tree().configText()));
    }

    private static @Nullable EnsembleConfig parse(String members) {
        try {
            return members.isBlank() ? null : ConfigLines.parse(members);
        } catch (MalformedConfigException _) {
            return null;
        }
    }

    private HistorySummary history() {
        return answer == null ? HistorySummary.ofVote(0, Zxid.ZERO) : answer.history();
    }

    long epoch() {
        return history().epoch();
    }

    /// Includes an epoch that it has only accepted, and that of a recovery or of a member list.
    long highestEpoch() {
        return LongStream.of(
                        epoch(),
                        history().knownEpoch(),
                        answer == null ? 0 : answer.lineage().recoveredEpoch(),
                        members == null ? 0 : new Zxid(members.version()).epoch())
                .max()
                .orElseThrow();
    }

    Zxid last() {
        return history().last();
    }

    /// Whether it waits for further voters although its history is shared, as after an edit that has removed several.
    boolean withholdsVote() {
        return answer != null && !answer.history().votes() && !answer.lineage().isNew();
    }

    /// A directory that has run standalone gets its own id only when it starts as a member.
    boolean isForeignTo(MemberState own) {
        return answer != null
                && own.answer != null
                && (answer.isForeignTo(own.answer)
                        || (answer.hasHistory() && own.answer.lineage().origin() == Lineage.Origin.STANDALONE));
    }

    String description() {
        return switch (kind) {
            case UNREACHABLE -> "cannot be reached";
            case SILENT -> "accepts connections on its election port, but does not reply";
            case LED -> "leads or has a leader";
            case WITH_DATA -> "runs without a leader, with a history up to zxid " + last();
            case WITHOUT_DATA ->
                "runs without a leader, and has no data that it may vote with"
                        + (last().equals(Zxid.ZERO) ? "" : "; its files reach zxid " + last());
            case UNKNOWN_DATA -> "runs without a leader, and does not report its history; 'quorate log' shows it there";
        };
    }
}
