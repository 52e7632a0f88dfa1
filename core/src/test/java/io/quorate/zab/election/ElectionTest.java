package io.quorate.zab.election;

import static io.quorate.zab.quorum.TestConfigs.participants;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Sentence;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.WeightedGroups;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// Runs elections of several servers in one thread. Notifications are delivered in order, and the test advances
/// the time.
class ElectionTest {
    private static final long SECOND = 1_000_000_000L;

    /// A proposed change from the servers 1 to 3 to the servers 3 to 5.
    private static final Configurations MOVING =
            new Configurations(participants(3), participants(3, 3).withVersion(9));

    private record Message(ServerId from, ServerId to, ElectionNotification notification) {}

    private final EnsembleConfig three = participants(3);
    private final ArrayDeque<Message> wire = new ArrayDeque<>();
    private final Map<Long, Election> servers = new TreeMap<>();
    private final List<String> explanations = new ArrayList<>();
    private Election.ResendBackoff backoff = new Election.ResendBackoff(200, 60_000);
    private long now;

    @Test
    void ofFiveFreshServersStartedOneByOneTheThirdLeads() {
        EnsembleConfig five = participants(5);

        startNew(five, 1);
        pass(5);
        assertThat(state(1)).isEqualTo(ServerState.LOOKING);

        startNew(five, 2);
        pass(5);
        assertThat(state(1)).isEqualTo(ServerState.LOOKING);
        assertThat(state(2)).isEqualTo(ServerState.LOOKING);
        assertThat(explanations).contains("1: 2 of 5 votes for 2, 3 are needed: stays LOOKING");

        startNew(five, 3);
        pass(1);
        assertThat(state(3)).isEqualTo(ServerState.LEADING);
        assertThat(state(1)).isEqualTo(ServerState.FOLLOWING);
        assertThat(state(2)).isEqualTo(ServerState.FOLLOWING);

        startNew(five, 4);
        pass(1);
        startNew(five, 5);
        pass(1);
        assertThat(state(3)).isEqualTo(ServerState.LEADING);
        assertThat(state(4)).isEqualTo(ServerState.FOLLOWING);
        assertThat(state(5)).isEqualTo(ServerState.FOLLOWING);
        assertThat(leader(5)).isEqualTo(new ServerId(3));
    }

    @Test
    void theLargerHistoryWinsOverTheLargerId() {
        start(1, three, Zxid.of(1, 9), 1);
        start(2, three, Zxid.of(1, 7), 1);
        start(3, three, Zxid.of(1, 8), 1);
        pass(1);
        assertThat(state(1)).isEqualTo(ServerState.LEADING);
        assertThat(explanations).anyMatch(line -> line.contains("its history is larger (zxid 0x100000009 against"));
    }

    @Test
    void theLaterEpochWinsOverTheLargerHistory() {
        start(1, three, Zxid.of(1, 3), 2);
        start(2, three, Zxid.of(1, 9), 1);
        start(3, three, Zxid.of(1, 9), 1);
        pass(1);
        assertThat(state(1)).isEqualTo(ServerState.LEADING);
    }

    @Test
    void oneServerOfThreeNeverDecides() {
        startNew(participants(3), 1);
        pass(120);
        assertThat(state(1)).isEqualTo(ServerState.LOOKING);
    }

    @Test
    void aLoneServerOfAnEnsembleOfOneLeadsAtOnce() {
        startNew(EnsembleConfig.standalone(new ServerId(1)), 1);
        assertThat(state(1)).isEqualTo(ServerState.LEADING);
    }

    @Test
    void majorityWaitsForABetterVoteUnlessAllHaveVoted() {
        startNew(three, 1, 2);
        deliver();
        assertThat(state(2))
                .as("two of three have voted, the third may still come")
                .isEqualTo(ServerState.LOOKING);
        startNew(three, 3);
        deliver();
        assertThat(state(3)).as("all three agree").isEqualTo(ServerState.LEADING);
    }

    /// For example, after the leader has crashed.
    @Test
    void votesOfDisconnectedServersAreNotAwaited() {
        startNew(three, 1, 2);
        deliver();
        assertThat(state(2)).isEqualTo(ServerState.LOOKING);
        server(1).onPeerLost(new ServerId(3), now);
        server(2).onPeerLost(new ServerId(3), now);
        assertThat(state(2)).isEqualTo(ServerState.LEADING);
        assertThat(state(1)).isEqualTo(ServerState.FOLLOWING);
    }

    @Test
    void aServerWithoutAHistoryThatWasNotDeclaredNewDoesNotVote() {
        start(1, three, Zxid.UNKNOWN, 0);
        startNew(three, 2);
        pass(30);
        assertThat(state(1)).isEqualTo(ServerState.LOOKING);
        assertThat(state(2)).isEqualTo(ServerState.LOOKING);

        startNew(three, 3);
        pass(60);
        assertThat(state(3)).isEqualTo(ServerState.LEADING);
        assertThat(state(1)).as("it still follows an established leader").isEqualTo(ServerState.FOLLOWING);
    }

    /// A short-lived leader has truncated this server's log. Other servers still vote for its former zxid.
    @Test
    void voteForATruncatedZxidStartsANewRound() {
        Election two = start(2, three, Zxid.of(1, 35), 1);
        Vote before = new Vote(new ServerId(1), Zxid.of(1, 44), 1, 1);
        receive(two, 1, ServerState.LOOKING, before);
        start(1, three, Zxid.of(1, 40), 1);
        pass(5);
        assertThat(state(1)).isEqualTo(ServerState.LEADING);
        assertThat(state(2)).isEqualTo(ServerState.FOLLOWING);
        assertThat(List.of(server(1).vote().zxid(), server(2).vote().zxid())).containsOnly(Zxid.of(1, 40));
    }

    /// The server's disk was replaced or its log truncated, while other servers still try to follow it.
    @Test
    void serverThatLostItsHistoryDoesNotLeadItsFormerFollowers() {
        Vote before = new Vote(new ServerId(1), Zxid.of(1, 44), 1, 1);
        for (Zxid left : List.of(Zxid.UNKNOWN, Zxid.ZERO, Zxid.of(1, 43))) {
            Election one = start(1, participants(3), left, left.epoch() == 1 ? 1 : 0);
            receive(one, 2, ServerState.FOLLOWING, before);
            receive(one, 3, ServerState.FOLLOWING, before);
            assertThat(one.state()).as("with %s", left).isEqualTo(ServerState.LOOKING);
        }
    }

    @Test
    void serverThatKeptItsHistoryLeadsItsFollowers() {
        Election one = start(1, participants(3), Zxid.of(1, 44), 1);
        receive(one, 2, ServerState.FOLLOWING, one.vote());
        assertThat(one.state()).isEqualTo(ServerState.LEADING);
    }

    /// The former leader returns from a pause just as the others elect server 3. Two against two would wait for a
    /// timeout.
    @Test
    void candidateThatHasChangedItsVoteLeadsTheQuorumThatFollowsIt() {
        Election candidate = start(3, participants(4), Zxid.ZERO, 0);
        Vote forThree = candidate.vote();
        receive(candidate, 4, ServerState.LOOKING, new Vote(new ServerId(4), Zxid.ZERO, forThree.round(), 0));

        receive(candidate, 1, ServerState.FOLLOWING, forThree);
        assertThat(state(3)).isEqualTo(ServerState.LOOKING);
        receive(candidate, 2, ServerState.FOLLOWING, forThree);

        assertThat(state(3)).isEqualTo(ServerState.LEADING);
    }

    @Test
    void candidateKeepsItsChangedVoteIfThatHasAQuorum() {
        Election candidate = start(2, three, Zxid.ZERO, 0);
        Vote forTwo = candidate.vote();
        receive(candidate, 3, ServerState.LOOKING, new Vote(new ServerId(3), Zxid.ZERO, forTwo.round(), 0));

        receive(candidate, 1, ServerState.FOLLOWING, forTwo);
        pass(1);

        assertThat(leader(2)).isEqualTo(new ServerId(3));
    }

    @Test
    void leaderIsFollowedOnlyAfterItsOwnNotification() {
        Election two = start(2, three, Zxid.ZERO, 0);
        Vote forOne = new Vote(new ServerId(1), Zxid.of(5, 5), 4, 5);
        receive(two, 3, ServerState.FOLLOWING, forOne);
        receive(two, 3, ServerState.FOLLOWING, forOne);
        assertThat(state(2)).isEqualTo(ServerState.LOOKING);
        receive(two, 1, ServerState.LEADING, forOne);
        assertThat(state(2)).isEqualTo(ServerState.FOLLOWING);
        assertThat(two.vote().round()).as("it joins the round of that leader").isEqualTo(4);
    }

    @Test
    void serverInAnEarlierRoundJoinsTheLaterRound() {
        Election one = start(1, three, Zxid.ZERO, 0);
        one.lookForLeader(Zxid.ZERO, 0, now);
        one.lookForLeader(Zxid.ZERO, 0, now);
        wire.clear();
        startNew(three, 2);
        pass(1);
        assertThat(state(2)).isEqualTo(ServerState.LEADING);
        assertThat(server(2).vote().round()).isEqualTo(3);
    }

    @Test
    void nonVoterGetsTheCurrentVoteAndDoesNotCount() {
        Election one = start(1, participants(3), Zxid.ZERO, 0);
        wire.clear();
        receive(one, 9, ServerState.LOOKING, new Vote(new ServerId(9), Zxid.of(9, 9), 1, 9));
        assertThat(wire).hasSize(1);
        assertThat(wire.getFirst().to()).isEqualTo(new ServerId(9));
        assertThat(wire.getFirst().notification().vote().leader()).isEqualTo(new ServerId(1));
    }

    /// This server cannot know whether the reconfiguration was abandoned, or committed and the old members have
    /// left. In both cases the leader had its quorum.
    @Test
    void duringAReconfigALeaderWithEitherQuorumIsFollowed() {
        for (long[] others : new long[][] {{1, 2}, {5, 4}}) {
            Election three = start(
                    3, new Configurations(participants(1, 3), participants(3, 3).withVersion(9)));
            Vote vote = new Vote(new ServerId(others[0]), Zxid.of(1, 1), 7, 2);
            receive(three, others[0], ServerState.LEADING, vote);
            assertThat(state(3)).isEqualTo(ServerState.LOOKING);
            receive(three, others[1], ServerState.FOLLOWING, vote);
            assertThat(state(3)).isEqualTo(ServerState.FOLLOWING);
            assertThat(leader(3)).isEqualTo(new ServerId(others[0]));
        }
    }

    /// Server 3 gets a weight only in the proposed configuration, and both configurations need a quorum. It must
    /// not insist on its own candidacy because of its larger id.
    @Test
    void serverThatCannotLeadVotesForAnEqualHistory() {
        var servers = new TreeSet<>(List.of(new ServerId(1), new ServerId(2), new ServerId(3)));
        var weights = new TreeMap<>(Map.of(new ServerId(1), 1L, new ServerId(2), 1L, new ServerId(3), 0L));
        var inForce = new EnsembleConfig(
                participants(3).members(), new WeightedGroups(new TreeMap<>(Map.of(1L, servers)), weights), 0);
        var configurations = new Configurations(inForce, participants(2, 2).withVersion(9));
        for (long id = 1; id <= 3; id++) {
            start(id, configurations);
        }
        pass(5);
        assertThat(state(2)).isEqualTo(ServerState.LEADING);
        assertThat(state(3)).isEqualTo(ServerState.FOLLOWING);
    }

    /// The leader crashed while it activated a reconfiguration, and only the new voters have the last txn. The
    /// new configuration alone may have committed that txn.
    @Test
    void newVoterLeadsIfAllOldVotersAreBehind() {
        for (long id = 1; id <= 5; id++) {
            start(id, MOVING, Zxid.of(1, id < 4 ? 1 : 2), 1);
        }
        pass(5);
        assertThat(state(5)).isEqualTo(ServerState.LEADING);
        assertThat(servers.values()).allMatch(server -> !server.isSearching());
    }

    /// Servers that initially vote for no candidate still count as present; the new configuration needs them for
    /// a quorum.
    @Test
    void oneOfSeveralNewVotersLeadsIfTheOnlyOldVoterIsBehind() {
        var configurations =
                new Configurations(participants(1), participants(2, 4).withVersion(9));
        for (long id = 1; id <= 5; id++) {
            start(id, configurations, Zxid.of(1, id == 1 ? 10 : 11), 1);
        }
        pass(5);
        assertThat(state(5)).isEqualTo(ServerState.LEADING);
        assertThat(servers.values()).allMatch(server -> !server.isSearching());
    }

    /// Other servers may not know the reconfiguration, and would ignore the new voter.
    @Test
    void newVoterYieldsToAnOldVoterWithAnEqualHistory() {
        for (long id = 1; id <= 5; id++) {
            start(id, MOVING, Zxid.of(1, id == 1 || id > 3 ? 2 : 1), 1);
        }
        pass(5);
        assertThat(state(1)).isEqualTo(ServerState.LEADING);
        assertThat(servers.values()).allMatch(server -> !server.isSearching());
    }

    /// Server 1 does not know the reconfiguration and ignores votes for server 5, which has the longest history.
    /// The old configuration has no quorum without server 1, but both have a quorum without server 5.
    @Test
    void unsuccessfulCandidateWithdraws() {
        start(1, participants(3), Zxid.of(1, 1), 1);
        start(3, MOVING, Zxid.of(1, 1), 1);
        start(5, MOVING, Zxid.of(1, 2), 1);
        pass(1);
        start(4, MOVING, Zxid.of(1, 1), 1);
        for (int i = 0; i < 10 && state(3) != ServerState.LEADING; i++) {
            server(1).lookForLeader(Zxid.of(1, 1), 1, now); // the server that it followed does not lead
            pass(5);
        }
        assertThat(state(3)).isEqualTo(ServerState.LEADING);
        assertThat(servers.values()).allMatch(server -> !server.isSearching());
    }

    /// The old configuration has no quorum without server 3, which never received the reconfiguration. The
    /// reconfiguration is therefore uncommitted, however long the histories of the new voters are.
    @Test
    void newVoterYieldsIfTheReconfigCannotBeCommitted() {
        Zxid change = Zxid.of(1, 5);
        EnsembleConfig old = participants(2, 2);
        Configurations both = new Configurations(old, participants(2, 4).withVersion(change.value()));
        start(2, both, change, 1);
        start(3, Configurations.of(old), Zxid.of(1, 4), 1);
        start(4, both, Zxid.of(1, 7), 1);
        start(5, both, Zxid.of(1, 7), 1);
        for (int i = 0; i < 30 && state(2) == ServerState.LOOKING; i++) {
            if (!server(3).isSearching()) {
                // Server 3 has not found a leader to follow.
                server(3).lookForLeader(Zxid.of(1, 4), 1, now);
            }
            pass(1);
        }
        assertThat(state(2)).as(String.join("\n", explanations)).isEqualTo(ServerState.LEADING);
    }

    /// Server 3 may have voted for a shorter history than its own. The reconfiguration may therefore be
    /// committed, and both configurations need a quorum.
    @Test
    void voteForAnotherServerDoesNotProveThatTheReconfigWasAbandoned() {
        Configurations both = new Configurations(
                participants(2, 2), participants(2, 4).withVersion(Zxid.of(1, 5).value()));
        Election two = start(2, both, Zxid.of(1, 5), 1);
        long round = two.vote().round();
        Vote less = new Vote(new ServerId(4), Zxid.of(1, 4), round, 1);
        Vote same = new Vote(new ServerId(2), Zxid.of(1, 5), round, 1);
        receive(two, 3, ServerState.LOOKING, less);
        receive(two, 3, ServerState.LOOKING, same);
        pass(1);
        assertThat(state(2)).isEqualTo(ServerState.LOOKING);
    }

    /// For example, after a reconfiguration that one of them has missed.
    @Test
    void nonVotersDoNotReplyToEachOtherForever() {
        for (int size : new int[] {1, 3}) {
            // In ensembles of one they lead immediately; in ensembles of three they keep looking.
            startNew(participants(1, size), 1);
            startNew(participants(7, size), 7);
            wire.clear();
            wire.add(new Message(
                    new ServerId(7),
                    new ServerId(1),
                    notification(ServerState.LOOKING, new Vote(new ServerId(7), Zxid.ZERO, 1, 0))));
            int delivered = 0;
            while (!wire.isEmpty() && delivered < 100) {
                Message message = wire.removeFirst();
                server(message.to().value()).onNotification(message.from(), message.notification(), now);
                delivered++;
            }
            assertThat(delivered).as("%d servers in each ensemble", size).isBetween(2, 3);
        }
    }

    @Test
    void voteIsResentWithExponentialBackoff() {
        backoff = new Election.ResendBackoff(500, 1500);
        startNew(participants(3), 1);
        List<Long> sentAtMillis = new ArrayList<>();
        long began = now;
        for (int i = 0; i < 5_000; i++) {
            now += TimeUnit.MILLISECONDS.toNanos(1);
            wire.clear();
            Objects.requireNonNull(servers.get(1L)).onTick(now);
            if (!wire.isEmpty()) {
                sentAtMillis.add(TimeUnit.NANOSECONDS.toMillis(now - began));
            }
        }
        assertThat(sentAtMillis).containsExactly(500L, 1500L, 3000L, 4500L);
    }

    @Test
    void suspicionGoesToTheOtherVotersAndIsAnsweredOnlyByLookingOnes() {
        startNew(three, 1, 2, 3);
        deliver();
        server(1).notifier().suspectLeader();
        assertThat(wire).extracting(Message::to).containsExactly(new ServerId(2));
        ElectionNotification suspicion = wire.removeFirst().notification();
        server(2).onNotification(new ServerId(1), suspicion, now);
        assertThat(wire).isEmpty();

        server(2).lookForLeader(Zxid.ZERO, 0, now);
        wire.clear();
        receive(server(2), 3, ServerState.LEADING, server(3).vote());
        server(2).onNotification(new ServerId(1), suspicion, now);

        assertThat(wire).extracting(message -> message.notification().state()).containsExactly(ServerState.LOOKING);
        assertThat(state(2)).as("a suspicion does not confirm the leader").isEqualTo(ServerState.LOOKING);
    }

    @Test
    void afterSynchronizationTheAdvertisedVoteCarriesTheEstablishedEpoch() {
        Election one = start(1, participants(3), Zxid.ZERO, 0);
        one.adoptEpoch(7);
        assertThat(one.vote().peerEpoch()).isEqualTo(7);
    }

    private Election start(long id, EnsembleConfig config, Zxid last, long epoch) {
        return start(id, Configurations.of(config), last, epoch);
    }

    private void startNew(EnsembleConfig config, long... ids) {
        for (long id : ids) {
            start(id, config, Zxid.ZERO, 0);
        }
    }

    private Election start(long id, Configurations configurations) {
        return start(id, configurations, Zxid.ZERO, 0);
    }

    private Election start(long id, Configurations configurations, Zxid last, long epoch) {
        ServerId self = new ServerId(id);
        Election election = new Election(self, configurations, backoff, 0, new ElectionOutput() {
            @Override
            public void send(ServerId to, ElectionNotification notification) {
                wire.add(new Message(self, to, notification));
            }

            @Override
            public void explain(Sentence sentence) {
                explanations.add(id + ": " + sentence);
            }
        });
        servers.put(id, election);
        election.lookForLeader(last, epoch, now);
        return election;
    }

    private void deliver() {
        while (!wire.isEmpty()) {
            Message message = wire.removeFirst();
            Election to = servers.get(message.to().value());
            if (to != null) {
                to.onNotification(message.from(), message.notification(), now);
            }
        }
    }

    /// Advances time by `seconds`, from one timer to the next.
    private void pass(int seconds) {
        long end = now + seconds * SECOND;
        deliver();
        while (now < end) {
            now = Math.min(
                    end,
                    servers.values().stream()
                            .mapToLong(Election::wakeAtNanos)
                            .min()
                            .orElse(end));
            servers.values().forEach(server -> server.onTick(now));
            deliver();
        }
    }

    private Election server(long id) {
        return Objects.requireNonNull(servers.get(id));
    }

    private ServerState state(long id) {
        return server(id).state();
    }

    private ServerId leader(long id) {
        return server(id).vote().leader();
    }

    private void receive(Election server, long from, ServerState state, Vote vote) {
        server.onNotification(new ServerId(from), notification(state, vote), now);
    }

    private static ElectionNotification notification(ServerState state, Vote vote) {
        return new ElectionNotification(state, vote, 2, "");
    }
}
