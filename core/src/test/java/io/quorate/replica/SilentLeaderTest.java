package io.quorate.replica;

import static io.quorate.replica.LockstepEnsemble.LEADER_TIMEOUT_MILLIS;
import static io.quorate.replica.LockstepEnsemble.STEP_MILLIS;
import static io.quorate.replica.LockstepEnsemble.SYNC_LIMIT_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.zab.quorum.TestConfigs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Heartbeats: a silent leader is replaced long before `syncLimit`, and no other silence causes an election. The
/// first leader is the voter with the highest id.
class SilentLeaderTest {
    private static final int HEARTBEAT_MILLIS = LEADER_TIMEOUT_MILLIS / 4;

    private LockstepEnsemble ensemble = new LockstepEnsemble(3);

    private int freezeLeaderUntilReplaced() {
        ensemble.server(ensemble.leaderId()).freeze();
        int epochs = ensemble.leaders.size();
        return ensemble.passUntil(() -> ensemble.leaders.size() > epochs);
    }

    private List<Long> inSync(long id) {
        return ensemble.status(id).inSync().stream().map(ServerId::value).toList();
    }

    private int pingsTo(long id, int millis) {
        List<Event> pings = new ArrayList<>();
        ensemble.onEvent = (server, event) -> {
            if (server.id.value() == id && event instanceof Event.FromLeader(var _, PeerMessage.LeaderPing _)) {
                pings.add(event);
            }
        };
        ensemble.pass(millis);
        return pings.size();
    }

    // ---- the leader is gone

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void frozenLeaderIsReplacedAndFollowsWhenItWakes(int size) {
        ensemble = new LockstepEnsemble(size);
        ensemble.begin();
        TestClient client = ensemble.open(1);
        TestClient atLeader = ensemble.open(size);
        client.create();

        int millis = freezeLeaderUntilReplaced();
        assertThat(millis).isBetween(LEADER_TIMEOUT_MILLIS - HEARTBEAT_MILLIS, LEADER_TIMEOUT_MILLIS + STEP_MILLIS);
        assertThat(client.acknowledged).hasSize(1);
        atLeader.create();

        ensemble.server(size).thaw();
        ensemble.passUntil(() -> ensemble.status(size).state() == ServerState.FOLLOWING && ensemble.allServe());
        assertThat(atLeader.acknowledged).hasSize(1);
        assertThat(ensemble.loggedXids(1, client)).containsExactly(1);
        assertThat(ensemble.loggedXids(1, atLeader)).containsExactly(1);
        assertThat(ensemble.leaders).hasSize(2);
    }

    @Test
    void leaderThatCannotReceiveStepsDown() {
        ensemble.begin();
        ensemble.network.block(1, 3);
        ensemble.network.block(2, 3);

        assertThat(ensemble.passUntil(() -> !ensemble.serves(3)))
                .isBetween(LEADER_TIMEOUT_MILLIS - HEARTBEAT_MILLIS, LEADER_TIMEOUT_MILLIS + HEARTBEAT_MILLIS);
        assertThat(ensemble.explanations(3)).contains("a quorum no longer answers");
    }

    /// Its vote for itself would still arrive and win, but it would never learn that.
    @Test
    void leaderThatCannotReceiveCostsTheOthersNoClient() {
        ensemble.begin();
        TestClient client = ensemble.open(1, 4000);
        ensemble.network.block(1, 3);
        ensemble.network.block(2, 3);
        ensemble.network.losesDials = true;

        assertThat(ensemble.passUntil(() -> ensemble.leaders.size() > 1)).isLessThan(2 * LEADER_TIMEOUT_MILLIS);
        ensemble.pass(5000);
        assertThat(client.isConnected()).isTrue();
        assertThat(ensemble.leaders).hasSize(2);
    }

    @Test
    void leaderThatCannotReceiveForAMomentKeepsItsBusyClients() {
        ensemble.begin();
        TestClient client = ensemble.open(3, 6000);
        ensemble.network.block(1, 3);
        ensemble.network.block(2, 3);
        ensemble.pass(2500);
        ensemble.heal();
        ensemble.passUntil(ensemble::allServe);

        assertThat(client.isConnected()).isTrue();
    }

    /// The others are not done when it takes part again.
    @Test
    void leaderThatCannotReceiveIsReplacedLongBeforeInitLimit() {
        ensemble.begin();
        ensemble.network.block(1, 3);
        ensemble.network.block(2, 3);
        ensemble.network.losesDials = true;
        ensemble.server(1).freeze();
        ensemble.passUntil(() -> !ensemble.serves(3));
        ensemble.pass(5 * LEADER_TIMEOUT_MILLIS / 2);
        ensemble.server(1).thaw();

        assertThat(ensemble.passUntil(() -> ensemble.leaders.size() > 1)).isLessThan(4 * LEADER_TIMEOUT_MILLIS);
        assertThat(ensemble.explanations(1)).contains("leader 3 has timed out");
        assertThat(ensemble.status(2).state()).isEqualTo(ServerState.LEADING);
    }

    @Test
    void leaderWhoseLinksCloseStepsDownBeforeTheNextTick() {
        ensemble.begin();
        ensemble.kill(1, 2);

        assertThat(ensemble.passUntil(() -> !ensemble.serves(3)))
                .isBetween(LEADER_TIMEOUT_MILLIS - HEARTBEAT_MILLIS, LEADER_TIMEOUT_MILLIS + HEARTBEAT_MILLIS);
    }

    @Test
    void lookingVoterConfirmsTheSuspicion() {
        ensemble.begin();
        ensemble.kill(2);
        ensemble.server(3).freeze();
        ensemble.pass(3000);
        assertThat(ensemble.status(1).state()).as("nobody confirms").isEqualTo(ServerState.FOLLOWING);

        ensemble.start(2);

        assertThat(ensemble.passUntil(() -> ensemble.leaders.size() == 2)).isLessThanOrEqualTo(2 * HEARTBEAT_MILLIS);
    }

    @Test
    void followerThatIsStillSynchronizingJoinsTheSuspicion() {
        ensemble.begin();
        ensemble.kill(2);
        ensemble.open(3).create();
        ensemble.stuckDisks.add(2L);
        ensemble.start(2);
        ensemble.pass(2000);
        assertThat(ensemble.status(2).phase()).isEqualTo("synchronization");
        ensemble.server(3).freeze();
        ensemble.stuckDisks.clear();

        assertThat(ensemble.passUntil(() -> ensemble.leaders.size() == 2)).isLessThan(2 * LEADER_TIMEOUT_MILLIS);
    }

    // ---- the leader is fine

    @Test
    void oneBadLinkCausesNoElection() {
        ensemble.begin();
        ensemble.partition(3, 1);

        ensemble.pass(SYNC_LIMIT_MILLIS - 500);
        assertThat(ensemble.status(1).state()).isEqualTo(ServerState.FOLLOWING);
        ensemble.pass(SYNC_LIMIT_MILLIS);
        assertThat(ensemble.status(1).state()).isEqualTo(ServerState.LOOKING);

        ensemble.heal();
        ensemble.passUntil(ensemble::allServe);
        assertThat(ensemble.leaders).hasSize(1);
    }

    /// Server 3 has a majority before the others pass on the vote of server 4.
    @Test
    void aBrokenLinkBetweenTheBestCandidatesCausesNoSeriesOfRounds() {
        ensemble = new LockstepEnsemble(5);
        ensemble.begin();
        ensemble.partition(3, 4);
        ensemble.server(3).post(new Event.PeerLost(new ServerId(4)));
        ensemble.server(4).post(new Event.PeerLost(new ServerId(3)));
        ensemble.server(4).freeze();
        ensemble.crash(5);
        ensemble.servers.values().forEach(server -> server.post(new Event.PeerLost(new ServerId(5))));

        ensemble.tripsUntil(() -> ensemble.status(3).state() == ServerState.LEADING, 10);
        ensemble.server(4).thaw();
        ensemble.settle();

        assertThat(ensemble.explanations(3)).doesNotContain("round 6");
        ensemble.passUntilServing(1, 2, 4);
    }

    @Test
    void twoOfFiveAreNoQuorum() {
        ensemble = new LockstepEnsemble(5);
        ensemble.begin();
        ensemble.partition(5, 1, 2);
        ensemble.pass(3000);
        assertThat(ensemble.allServe()).isTrue();

        ensemble.partition(5, 3);

        assertThat(ensemble.passUntil(() -> ensemble.leaders.size() == 2)).isLessThan(2 * LEADER_TIMEOUT_MILLIS);
    }

    @Test
    void suspicionOfAnotherVoterExpires() {
        ensemble.begin();
        ensemble.network.block(3, 2);
        ensemble.pass(1500);
        ensemble.heal();
        ensemble.pass(100);

        ensemble.network.block(3, 1);
        ensemble.pass(3000);

        assertThat(ensemble.explanations(1)).doesNotContain("no longer follows");
        assertThat(ensemble.leaders).hasSize(1);
    }

    @Test
    void pausedFollowerCausesNoElection() {
        ensemble.begin();
        ensemble.server(1).freeze();
        ensemble.pass(5000);
        ensemble.server(1).thaw();
        ensemble.pass(2000);

        assertThat(ensemble.explanations(1)).doesNotContain("no longer follows");
        assertThat(ensemble.leaders).hasSize(1);
    }

    /// All servers share a machine that is paused, so each sees a long step of time before any packet.
    @Test
    void timeOfAPauseDoesNotCount() {
        ensemble.begin();

        ensemble.sleep(5000);
        ensemble.pass(2000);

        assertThat(ensemble.reports(Effect.HoldEnded.class)).isEmpty();
        assertThat(ensemble.explanations(1)).doesNotContain("no longer follows");
        assertThat(ensemble.explanations(3)).doesNotContain("no longer leads");
    }

    /// Back-pressure from a blocked disk stops the reading of links.
    @Test
    void timeWithABlockedDiskDoesNotCount() {
        TestClient client = ensemble.beginWithClientAt(3);
        ensemble.stuckDisks.addAll(List.of(1L, 2L, 3L));
        client.create();
        ensemble.settle();
        ensemble.partition(3, 1, 2);

        ensemble.pass(5000);

        assertThat(ensemble.allServe()).isTrue();
    }

    // ---- adapting

    private void delayAllPackets(int millis) {
        ensemble.partition(3, 1, 2);
        ensemble.pass(millis);
        ensemble.heal();
        ensemble.pass(HEARTBEAT_MILLIS);
    }

    @Test
    void timeoutGrowsWithTheGapsThatItSurvives() {
        ensemble.begin();

        IntStream.of(550, 900, 1500, 2500).forEach(this::delayAllPackets);

        assertThat(ensemble.leaders).hasSize(1);
        assertThat(freezeLeaderUntilReplaced()).isBetween(2 * 2500 - HEARTBEAT_MILLIS, 2 * (2500 + HEARTBEAT_MILLIS));
    }

    @Test
    void afterLongGapsASlowWinnerIsNotGivenUp() {
        ensemble.begin();
        IntStream.of(550, 900).forEach(this::delayAllPackets);
        ensemble.stuckDisks.add(2L);
        ensemble.kill(3);

        ensemble.pass(3000);
        ensemble.stuckDisks.clear();
        ensemble.passUntilServing(1, 2);

        assertThat(ensemble.explanations(1)).doesNotContain("no longer follows 2");
    }

    @Test
    void gapCountsHalfAfterThirtySeconds() {
        ensemble.begin();
        IntStream.of(550, 900, 1500).forEach(this::delayAllPackets);

        ensemble.pass(30_000);

        assertThat(freezeLeaderUntilReplaced()).isBetween(1500 - HEARTBEAT_MILLIS, 1500 + HEARTBEAT_MILLIS);
    }

    @Test
    void followersUseTheLongerTimeoutOfTheirLeader() {
        ensemble.failovers.put(3L, new FailoverSettings(5000, 3000));
        ensemble.begin();
        ensemble.pass(3000);

        assertThat(freezeLeaderUntilReplaced()).isBetween(3000 * 3 / 4, 3000 + STEP_MILLIS);
    }

    // ---- only syncLimit

    @ParameterizedTest
    @ValueSource(strings = {"runs ZooKeeper", "has a timeout of 0", "has followers with a timeout of 0"})
    void syncLimitAppliesIfTheLeader(String condition) {
        FailoverSettings withoutTimeout = new FailoverSettings(5000, 0);
        switch (condition) {
            case "runs ZooKeeper" -> ensemble.disguiseAsZooKeeper(3);
            case "has a timeout of 0" -> ensemble.failovers.put(3L, withoutTimeout);
            default -> ensemble.failovers.putAll(Map.of(1L, withoutTimeout, 2L, withoutTimeout));
        }
        ensemble.begin();
        ensemble.pass(3000);

        assertThat(freezeLeaderUntilReplaced()).isBetween(SYNC_LIMIT_MILLIS - 1000, SYNC_LIMIT_MILLIS + 500);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void byDefaultAPauseBelowSyncLimitChangesNothing(int size) {
        ensemble = new LockstepEnsemble(size);
        ensemble.failover = FailoverSettings.DEFAULT;
        ensemble.begin();
        TestClient client = ensemble.open(1);

        for (int paused = 1; paused <= size; paused++) {
            ensemble.server(paused).freeze();
            ensemble.pass(SYNC_LIMIT_MILLIS / 2);
            ensemble.server(paused).thaw();
            ensemble.pass(1000);
        }
        client.create();
        ensemble.pass(STEP_MILLIS);

        assertThat(client.acknowledged).hasSize(1);
        assertThat(ensemble.leaders).hasSize(1);
    }

    @Test
    void zooKeeperFollowerCountsAsPresentUntilSyncLimit() {
        ensemble.disguiseAsZooKeeper(1);
        ensemble.begin();
        ensemble.server(1).freeze();
        ensemble.server(2).freeze();

        assertThat(ensemble.passUntil(() -> !ensemble.serves(3))).isGreaterThan(SYNC_LIMIT_MILLIS - 1000);
    }

    @Test
    void onlyServersWithSupportGetHeartbeats() {
        ensemble.disguiseAsZooKeeper(1);
        ensemble.begin();

        assertThat(pingsTo(1, 4000)).as("two per tick").isEqualTo(4);
        assertThat(pingsTo(2, 4000)).isEqualTo(4 + 4000 / HEARTBEAT_MILLIS);
    }

    // ---- the voters in sync

    @Test
    void allServersKnowWhichVotersAreInSync() {
        ensemble = new LockstepEnsemble(TestConfigs.withObservers(3, 1));
        ensemble.begin();
        assertThat(List.of(inSync(1), inSync(3), inSync(4))).containsOnly(List.of(1L, 2L, 3L));

        ensemble.kill(2);
        assertThat(List.of(inSync(1), inSync(3), inSync(4))).containsOnly(List.of(1L, 3L));

        ensemble.startUntilServing(2);
        assertThat(List.of(inSync(1), inSync(2))).containsOnly(List.of(1L, 2L, 3L));
    }

    @Test
    void silentFollowerIsNotInSyncAndKnowsNothing() {
        ensemble.begin();
        ensemble.partition(3, 1);

        ensemble.pass(LEADER_TIMEOUT_MILLIS + HEARTBEAT_MILLIS);

        assertThat(inSync(2)).containsExactly(2L, 3L);
        assertThat(inSync(1)).isEmpty();
    }

    @Test
    void followerThatAnswersPingsButAcknowledgesNothingIsNotInSync() {
        ensemble.begin();
        ensemble.stuckDisks.add(1L);
        ensemble.open(3);

        ensemble.pass(ensemble.tickMillis + 2 * HEARTBEAT_MILLIS);

        assertThat(inSync(3)).containsExactly(2L, 3L);
    }

    @Test
    void followerOfZooKeeperCannotKnowWhoIsInSync() {
        ensemble.disguiseAsZooKeeper(3);
        ensemble.begin();

        assertThat(inSync(1)).isEmpty();
    }
}
