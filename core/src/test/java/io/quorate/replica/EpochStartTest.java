package io.quorate.replica;

import static io.quorate.replica.LockstepEnsemble.LEADER_TIMEOUT_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import java.util.List;
import org.junit.jupiter.api.Test;

/// An elected leader and its followers do not wait for each other until `initLimit`.
class EpochStartTest {
    private static final String STEPS_DOWN = "voted for it, but is looking for a leader again";
    private static final String FOLLOWERS_LEFT = "its followers have left before the epoch was established";

    private final LockstepEnsemble ensemble = new LockstepEnsemble(3);

    /// Server 1 ends the election first, so it dials before server 2 listens.
    @Test
    void followerReachesItsLeaderThroughAProxy() {
        ensemble.network.hasProxy = true;
        ensemble.start(1, 2);
        ensemble.server(1).post(new Event.PeerLost(new ServerId(3)));

        assertThat(ensemble.passUntilServing(1, 2)).isLessThan(400);
        assertThat(ensemble.explanations(1)).doesNotContain("round 2");
    }

    @Test
    void leaderStepsDownWhenItsOnlyElectorLooksAgain() {
        ensemble.start(1, 2);
        ensemble.settle();
        ensemble.partition(1, 2);
        ensemble.passUntil(() -> ensemble.explanations(1).contains("round 2"));
        assertThat(ensemble.status(2).state()).isEqualTo(ServerState.LEADING);

        ensemble.heal();

        assertThat(ensemble.passUntilServing(1, 2)).isLessThan(500);
        assertThat(ensemble.explanations(2)).contains(STEPS_DOWN);
    }

    /// Server 2 never gets the vote of server 1, which follows it.
    @Test
    void followerLeavesACandidateThatFollowsAnotherLeader() {
        ensemble.guards = new GuardSettings(true, 0);
        ensemble.network.block(1, 2);
        ensemble.network.losesDials = true;
        ensemble.start(1, 2);
        ensemble.passUntil(() -> ensemble.status(1).state() == ServerState.FOLLOWING);
        ensemble.start(3);
        ensemble.passUntilServing(2, 3);

        assertThat(ensemble.explanations(1)).contains("no longer follows 2: server 2 has 3 as its leader");
        ensemble.heal();
        assertThat(ensemble.passUntilServing(1)).isLessThan(1000);
    }

    @Test
    void leaderWarnsOfTwoMachinesWithOneId() {
        ensemble.start(1, 2);
        ensemble.passUntilServing(1, 2);

        for (int connection = 0; connection <= 5; connection++) {
            assertThat(ensemble.reportsOf(2, Effect.Warning.class)).isEmpty();
            LinkId link = new LinkId(1000 + connection);
            ensemble.server(2).post(new Event.LearnerConnected(link));
            ensemble.server(2)
                    .post(new Event.FromLearner(
                            link, new PeerMessage.LearnerInfo(false, 0, new ServerId(3), 0x10000, 0)));
            ensemble.settle();
        }

        assertThat(ensemble.reportsOf(2, Effect.Warning.class))
                .singleElement()
                .asString()
                .contains("If two machines have the myid 3, stop one of them");
    }

    @Test
    void leaderStaysWhileOtherElectorsCanCompleteItsQuorum() {
        ensemble.stuckDisks.add(3L);
        ensemble.startAll();
        ensemble.blockAfterDelivery(3, 1);
        ensemble.server(1).post(new Event.LinkLost(new LinkId(-1)));
        ensemble.passUntil(() -> ensemble.explanations(1).contains("round 2"));

        ensemble.stuckDisks.clear();
        ensemble.heal();
        ensemble.passUntil(ensemble::allServe);

        assertThat(ensemble.explanations(3)).doesNotContain(STEPS_DOWN);
        assertThat(ensemble.leaders).containsOnlyKeys(1L);
    }

    @Test
    void byDefaultAFollowerWaitsWhileTheWinnerSavesItsEpoch() {
        ensemble.failover = FailoverSettings.DEFAULT;
        ensemble.begin();
        ensemble.stuckDisks.add(2L);
        ensemble.kill(3);
        ensemble.pass(8_000);

        ensemble.stuckDisks.clear();
        ensemble.passUntilServing(1, 2);

        assertThat(ensemble.explanations(1)).contains("follows 2").doesNotContain("has timed out");
    }

    /// The followers give up while the successor saves its new epoch, and elect another leader.
    @Test
    void successorStepsDownWhenItsFollowersHaveLeft() {
        ensemble.begin();
        ensemble.stuckDisks.add(1L);
        ensemble.requestHandOver(3, 1);
        ensemble.settle();

        ensemble.server(2).post(new Event.PeerLost(new ServerId(1)));
        ensemble.server(3).post(new Event.PeerLost(new ServerId(1)));
        ensemble.settle();
        ensemble.stuckDisks.clear();

        assertThat(ensemble.passUntil(ensemble::allServe)).isLessThan(3 * LEADER_TIMEOUT_MILLIS);
        assertThat(ensemble.explanations(1)).contains(FOLLOWERS_LEFT);
    }

    /// Without server 2, the former leader needs the successor's vote.
    @Test
    void successorThatHasLostItsOnlyFollowerVotesAgain() {
        ensemble.begin();
        ensemble.kill(2);
        ensemble.stuckDisks.add(1L);
        ensemble.requestHandOver(3, 1);
        ensemble.settle();

        ensemble.server(3).post(new Event.PeerLost(new ServerId(1)));
        ensemble.settle();
        ensemble.stuckDisks.clear();

        assertThat(ensemble.passUntilServing(1, 3)).isLessThan(3 * LEADER_TIMEOUT_MILLIS);
    }

    /// A slow follower is no reason to step down, as long as it is connected.
    @Test
    void successorWaitsForConnectedFollowers() {
        ensemble.begin();
        ensemble.stuckDisks.addAll(List.of(2L, 3L));
        ensemble.requestHandOver(3, 1);
        ensemble.pass(5 * LEADER_TIMEOUT_MILLIS);

        ensemble.stuckDisks.clear();

        ensemble.passUntil(ensemble::allServe);
        assertThat(ensemble.leaderId()).isEqualTo(1);
        assertThat(ensemble.hasHadAnElection()).isFalse();
    }

    /// Votes and learners use different connections, so the new vote can arrive before the link is closed.
    @Test
    void leaderStepsDownWhenTheLinkOfAnElectorThatLooksAgainCloses() {
        ensemble.stuckDisks.add(1L);
        ensemble.start(1, 2);
        ensemble.passUntil(() -> ensemble.server(2).disk.recover().acceptedEpoch() == 1);
        ensemble.server(2).post(lookingVote(1, 1, 2));
        assertThat(ensemble.status(2).state()).isEqualTo(ServerState.LEADING);

        ensemble.crash(1);
        ensemble.settle();

        assertThat(ensemble.status(2).state()).isEqualTo(ServerState.LOOKING);
    }

    /// Server 3 starts just as server 2 has counted its majority, and server 1 changes its vote within the round.
    @Test
    void leaderStepsDownWhenItsOnlyElectorHasFoundABetterCandidate() {
        ensemble.start(1, 2);
        ensemble.settle();
        ensemble.server(2).post(new Event.PeerLost(new ServerId(3)));
        assertThat(ensemble.status(2).state()).isEqualTo(ServerState.LEADING);

        ensemble.start(3);

        assertThat(ensemble.passUntil(ensemble::allServe)).isLessThan(500);
    }

    /// The former leader returns from a pause, and two electors prefer it until they learn the result.
    @Test
    void leaderCountsAnElectorAgainThatFollowsItAfterAll() {
        LockstepEnsemble five = new LockstepEnsemble(5);
        five.start(4);
        five.settle();
        List.of(1, 2, 3).forEach(elector -> five.server(4).post(lookingVote(elector, 4, 1)));
        five.passUntil(() -> five.status(4).state() == ServerState.LEADING);

        five.server(4).post(lookingVote(3, 5, 1));
        five.server(4).post(notification(3, ServerState.FOLLOWING, 4, 1));
        five.server(4).post(lookingVote(1, 5, 1));
        five.settle();

        assertThat(five.status(4).state()).isEqualTo(ServerState.LEADING);
    }

    private static Event lookingVote(long from, long candidate, long round) {
        return notification(from, ServerState.LOOKING, candidate, round);
    }

    private static Event notification(long from, ServerState state, long candidate, long round) {
        Vote vote = new Vote(new ServerId(candidate), Zxid.ZERO, round, 0);
        return new Event.NotificationReceived(new ServerId(from), new ElectionNotification(state, vote, 2, ""));
    }

    /// Server 2 has the better vote, and sends it while server 1 still follows. It need not wait to repeat it.
    @Test
    void voteThatArrivedTooEarlyIsRepeatedAtOnce() {
        ensemble.begin();
        ensemble.server(3).freeze();
        ensemble.servers.values().forEach(server -> server.post(new Event.PeerLost(new ServerId(3))));
        ensemble.network.breakLinksOf(2);
        ensemble.settle();

        ensemble.network.breakLinksOf(1);

        assertThat(ensemble.passUntil(() -> ensemble.leaders.size() == 2)).isZero();
    }
}
