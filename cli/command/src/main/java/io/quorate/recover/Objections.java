package io.quorate.recover;

import io.quorate.command.Sentences;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.recover.MemberState.Kind;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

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
                    + ". Start this server: it joins them, or waits and says what each side holds. To keep this"
                    + " server's data instead, stop all but one of the serving servers, and run the command again.");
        }
        List<ServerId> silent = idsOf(others, member -> member.kind() == Kind.SILENT);
        if (!silent.isEmpty()) {
            return Optional.of(
                    "It is not known whether the ensemble has a leader: no reply from " + Sentences.servers(silent)
                            + ". Stop a server that hangs, and compare the settings for TLS and SASL."
                            + " If it is lost for good, and only a proxy accepts its connections, add --lost "
                            + silent.getFirst() + ".");
        }
        Optional<String> unasked = unaskedVoters(own, others, configurations);
        if (unasked.isPresent()) {
            return unasked;
        }
        // The operator chooses between two histories, whatever their zxids.
        Predicate<MemberState> sharesHistory = member -> member.kind() == Kind.WITH_DATA && !member.isForeignTo(own);
        List<ServerId> withData = new ArrayList<>(idsOf(others, sharesHistory.and(member -> !member.withholdsVote())));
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

    /// The survey has not asked a voter that this server's list lacks. Such voters may serve, or elect a leader later.
    private static Optional<String> unaskedVoters(
            MemberState own, List<MemberState> others, Configurations configurations) {
        long version = configurations.current().version();
        for (MemberState member : Stream.concat(Stream.of(own), others.stream()).toList()) {
            EnsembleConfig theirs = member.members();
            boolean isOwn = member.server().equals(own.server());
            if (theirs == null || theirs.version() < version || (isOwn && !isNewer(theirs, configurations))) {
                continue;
            }
            List<ServerId> unknown = theirs.voterIds().stream()
                    .filter(voter -> configurations.member(voter) == null)
                    .toList();
            if (!unknown.isEmpty()) {
                return Optional.of("This server's member list is out of date: it lacks " + Sentences.servers(unknown)
                        + ", which " + (isOwn ? "its own data" : "server " + member.server())
                        + " lists, and which may still serve. Give this server these lines in place of its server.N"
                        + " lines, and run the command again: "
                        + String.join(" ", theirs.lines().lines().toList()));
            }
        }
        return Optional.empty();
    }

    /// Without a reconfiguration, the list in the data is only a copy of an earlier zoo.cfg.
    private static boolean isNewer(EnsembleConfig recorded, Configurations configurations) {
        Zxid version = new Zxid(recorded.version());
        return recorded.version() > configurations.current().version() && !version.isEpochStart();
    }

    private static List<ServerId> idsOf(List<MemberState> members, Predicate<MemberState> condition) {
        return members.stream().filter(condition).map(MemberState::server).toList();
    }
}
