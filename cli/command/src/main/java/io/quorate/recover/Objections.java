package io.quorate.recover;

import io.quorate.command.Sentences;
import io.quorate.model.ServerId;
import io.quorate.recover.MemberState.Kind;
import io.quorate.zab.quorum.Configurations;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Decides from the states of the members whether a recovery on this server is needed, and loses the least.
final class Objections {
    /// The order of an election.
    private static final Comparator<MemberState> BY_HISTORY =
            Comparator.comparingLong(MemberState::epoch).thenComparing(MemberState::last);

    private Objections() {}

    /// Why not to recover here, and what to do instead.
    ///
    /// @param own this server's readable history
    /// @param mayVote whether this server could take part in an ordinary election
    static Optional<String> to(
            MemberState own, boolean mayVote, List<MemberState> others, Configurations configurations) {
        List<ServerId> led = idsOf(others, member -> member.kind() == Kind.LED);
        if (!led.isEmpty()) {
            return Optional.of("The ensemble has a leader, according to " + Sentences.servers(led)
                    + ". Start this server: it gets the leader's data."
                    + " If those servers have started empty, and this one has the data, stop them first.");
        }
        List<ServerId> silent = idsOf(others, member -> member.kind() == Kind.SILENT);
        if (!silent.isEmpty()) {
            return Optional.of(
                    "It is not known whether the ensemble has a leader: no reply from " + Sentences.servers(silent)
                            + ". Stop a server that hangs, and compare the settings for TLS and SASL."
                            + " If it is lost for good, and only a proxy accepts its connections, add --lost "
                            + silent.getFirst() + ".");
        }
        // The operator chooses between two histories, whatever their zxids.
        Predicate<MemberState> sharesHistory =
                member -> member.kind() == Kind.WITH_DATA && !member.isForeignTo(own);
        List<ServerId> withData =
                new ArrayList<>(idsOf(others, sharesHistory));
        if (mayVote) {
            withData.add(own.server());
            withData.sort(null);
        }
        if (mayVote && configurations.voterIds().equals(List.of(own.server()))) {
            return Optional.of("No recovery is needed: this server is intact, and the only voter. Start it.");
        }
        if (configurations.isQuorum(withData)) {
            return Optional.of("No recovery is needed: the data of " + Sentences.servers(withData)
                    + " makes a quorum. Start this server. If no leader is elected then, run 'quorate doctor'.");
        }
        return others.stream()
                .filter(member -> sharesHistory.test(member) && BY_HISTORY.compare(member, own) > 0)
                .max(BY_HISTORY)
                .map(newest -> "Server " + newest.server() + " has a newer history: up to zxid " + newest.last()
                        + " in epoch " + newest.epoch() + ", and this one up to " + own.last() + " in epoch "
                        + own.epoch() + ". Stop server " + newest.server() + ", and run 'quorate recover' there.");
    }

    private static List<ServerId> idsOf(List<MemberState> members, Predicate<MemberState> condition) {
        return members.stream().filter(condition).map(MemberState::server).toList();
    }
}
