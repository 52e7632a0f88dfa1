package io.quorate.replica.voting;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.membership.Membership;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The last notification of each other member that is connected.
final class Answers {
    /// @param leader the leader or candidate in its vote
    /// @param isAlone whether it has an intact new history, and is a quorum alone by its own member list
    /// @param isFresh false for the first notification on a connection, which may repeat one from long ago
    record Peer(Answer answer, ServerState state, ServerId leader, String config, boolean isAlone, boolean isFresh) {
        boolean isLooking() {
            return state == ServerState.LOOKING;
        }

        boolean servesAlone() {
            return isAlone && state == ServerState.LEADING;
        }
    }

    private final Membership membership;
    private final Map<ServerId, Peer> peers = new TreeMap<>();

    Answers(Membership membership) {
        this.membership = membership;
    }

    void onNotification(ServerId from, ElectionNotification notification, Answer own) {
        peers.keySet().removeIf(server -> membership.configurations().member(server) == null);
        ServerId leader = notification.vote().leader();
        Answer answer = Answer.of(from, notification);
        Peer before = peers.remove(from);
        if (answer == null) {
            return;
        }
        // A vote for a new history shows that history, and not ZooKeeper's own.
        Answer candidate = leader.equals(own.server()) ? own : of(leader);
        if (answer.isZooKeeper() && candidate != null && candidate.lineage().isNew()) {
            if (before != null) {
                answer = before.answer();
            } else if (answer.isForeignTo(candidate)) {
                answer = Answer.ofEcho(from, candidate);
            }
        }
        EnsembleConfig theirs = answer.lineage().isNew() ? membership.tryParse(notification.config()) : null;
        boolean isAlone = theirs != null && answer.history().isIntact() && theirs.isQuorum(List.of(from));
        peers.put(from, new Peer(answer, notification.state(), leader, notification.config(), isAlone, before != null));
    }

    /// The answer of a damaged server stays, because such a server exits while it waits.
    void onLost(ServerId member) {
        peers.computeIfPresent(member, (_, peer) -> peer.answer().history().isDamaged() ? peer : null);
    }

    /// The election is over, so the histories that it has shown are out of date, unless they had no part in it.
    void onSynchronized(Answer own) {
        peers.values().removeIf(peer -> peer.isLooking() && !peer.answer().isForeignTo(own));
    }

    @Nullable
    Answer of(@Nullable ServerId member) {
        Peer peer = member == null ? null : peers.get(member);
        return peer == null ? null : peer.answer();
    }

    List<Answer> members(Predicate<Peer> filter) {
        return peers.values().stream().filter(filter).map(Peer::answer).toList();
    }

    List<Answer> voters(Predicate<Peer> filter) {
        return members(peer -> membership.configurations().isVoter(peer.answer().server()) && filter.test(peer));
    }

    /// In the order of the ids.
    List<Answer> votersWith(Answer own, Predicate<Peer> filter) {
        List<Answer> all = new ArrayList<>(voters(filter));
        if (membership.configurations().isVoter(own.server())) {
            all.add(own);
        }
        all.sort(Comparator.comparing(Answer::server));
        return all;
    }

    /// That leader, and then the voters that follow it.
    List<Answer> sideOf(ServerId leader) {
        return voters(peer -> !peer.isLooking() && peer.leader().equals(leader)).stream()
                .sorted(Comparator.comparing(answer -> !answer.server().equals(leader)))
                .toList();
    }

    /// The side of a leader that has a quorum; empty if there is none. A server with another history has not learned
    /// of new voters, so it knows such a leader only from its followers.
    ///
    /// @param hasOracle whether a leader needs no second voter
    List<Answer> servingSide(boolean hasOracle) {
        Configurations configurations = membership.configurations();
        return peers.values().stream()
                .filter(peer -> peer.state() == ServerState.LEADING
                        || (peer.state() == ServerState.FOLLOWING && !configurations.isVoter(peer.leader())))
                .map(peer -> sideOf(peer.leader()))
                .filter(side -> !side.isEmpty() && (hasOracle || isQuorum(side)))
                .findFirst()
                .orElse(List.of());
    }

    boolean anyLeadsWith(EnsembleConfig list) {
        String text = list.text();
        return peers.values().stream().anyMatch(peer -> peer.state == ServerState.LEADING && text.equals(peer.config));
    }

    boolean isQuorum(List<Answer> side) {
        return membership.configurations().isQuorumOfEither(serversOf(side));
    }

    static List<ServerId> serversOf(List<Answer> answers) {
        return answers.stream().map(Answer::server).sorted().toList();
    }
}
