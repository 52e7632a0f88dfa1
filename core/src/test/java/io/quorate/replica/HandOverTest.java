package io.quorate.replica;

import static io.quorate.replica.LockstepEnsemble.LEADER_TIMEOUT_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.zab.quorum.TestConfigs;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A leader names its successor on request. The first leader is the voter with the highest id.
class HandOverTest {
    private LockstepEnsemble ensemble = new LockstepEnsemble(3);

    private void askLeaderToChoose(long leader) {
        ensemble.server(leader).post(new Event.HandOverRequested(null));
    }

    private List<String> refusalsAt(long id) {
        ensemble.settle();
        return ensemble.reportsOf(id, Effect.HandOverRefused.class).stream()
                .map(Effect.HandOverRefused::reason)
                .toList();
    }

    // ---- on request

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void anyServerTakesTheRequestAndNoClientNotices(long asked) {
        ensemble.begin();
        List<TestClient> clients = List.of(ensemble.open(1), ensemble.open(2), ensemble.open(3));
        clients.forEach(TestClient::create);

        ensemble.requestHandOver(asked, 1);
        clients.forEach(TestClient::create);
        ensemble.settle();

        assertThat(ensemble.leaderId()).isEqualTo(1);
        assertThat(ensemble.status(3).state()).isEqualTo(ServerState.FOLLOWING);
        assertThat(ensemble.hasHadAnElection()).isFalse();
        assertThat(clients).allSatisfy(client -> {
            assertThat(client.acknowledged).hasSize(2);
            assertThat(ensemble.loggedXids(1, client)).containsExactly(1, 2);
        });
    }

    @Test
    void successorGetsAllProposalsFirst() {
        TestClient client = ensemble.beginWithClientAt(3);
        ensemble.network.block(3, 1);
        client.createMany(3);
        ensemble.settle();

        ensemble.requestHandOver(3, 1);
        ensemble.heal();
        ensemble.passUntil(() -> ensemble.leads(1) && ensemble.allServe());

        assertThat(ensemble.loggedXids(1, client)).containsExactly(1, 2, 3);
        assertThat(ensemble.hasHadAnElection()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void leaderChoosesTheMostUpToDateFollower(long lagging) {
        TestClient client = ensemble.beginWithClientAt(3);
        ensemble.stuckDisks.add(lagging);
        client.create();
        ensemble.settle();

        askLeaderToChoose(3);
        ensemble.settle();

        assertThat(ensemble.leaderId()).isEqualTo(3 - lagging);
    }

    @Test
    void restartedServerFindsTheSuccessor() {
        ensemble.begin();
        ensemble.requestHandOver(3, 1);
        ensemble.kill(3);

        ensemble.start(3);

        assertThat(ensemble.passUntilServing(3)).isZero();
        assertThat(ensemble.leaderId()).isEqualTo(1);
    }

    /// The election port sends its last notification again when a server reconnects.
    @Test
    void lastNotificationsNameTheSuccessor() {
        Map<String, ServerId> lastNamed = new TreeMap<>();
        ensemble.onEffect = (server, effect) -> {
            if (effect instanceof Effect.SendNotification(ServerId to, var notification)) {
                lastNamed.put(server.id + " to " + to, notification.vote().leader());
            }
        };
        ensemble.begin();
        ensemble.requestHandOver(3, 1);
        ensemble.settle();

        assertThat(lastNamed.values()).hasSize(6).containsOnly(new ServerId(1));
    }

    @Test
    void formerLeaderThatIsElectedByOutdatedNotificationsStepsDownAtOnce() {
        ensemble.begin();
        ensemble.requestHandOver(3, 1);
        ensemble.kill(3);
        ensemble.start(3);
        var outdated =
                new ElectionNotification(ServerState.FOLLOWING, new Vote(new ServerId(3), Zxid.ZERO, 1, 0), 2, "");
        LongStream.of(1, 2)
                .forEach(id -> ensemble.server(3).post(new Event.NotificationReceived(new ServerId(id), outdated)));

        assertThat(ensemble.status(3).state()).isEqualTo(ServerState.LEADING);
        assertThat(ensemble.passUntilServing(3)).isZero();
        assertThat(ensemble.leaderId()).isEqualTo(1);
    }

    @Test
    void requestForTheCurrentLeaderChangesNothing() {
        ensemble.begin();

        ensemble.requestHandOver(1, 3);

        assertThat(refusalsAt(1)).isEmpty();
        assertThat(ensemble.leaders).hasSize(1);
    }

    // ---- refusals

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void theLeaderStaysWhileAMemberCouldNotConnectToItsSuccessor(long atRisk) {
        ensemble.begin();
        ensemble.server(3).post(new Event.PatienceChanged(true, Set.of(new ServerId(atRisk))));

        ensemble.requestHandOver(1, 1);

        assertThat(refusalsAt(1)).singleElement().asString().contains("would fail for the servers [" + atRisk + "]");
        assertThat(ensemble.leaderId()).isEqualTo(3);
    }

    @Test
    void theRiskOfAServerThatIsGoneCountsNoLonger() {
        ensemble.begin();
        ensemble.server(3).post(new Event.PatienceChanged(true, Set.of(new ServerId(2))));
        ensemble.kill(2);
        ensemble.pass(100);

        ensemble.requestHandOver(1, 1);

        assertThat(refusalsAt(1)).isEmpty();
        assertThat(ensemble.leaderId()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void unsuitableSuccessorsAreRefusedWithTheReason(long asked) {
        ensemble = new LockstepEnsemble(TestConfigs.withObservers(3, 1));
        ensemble.begin();
        ensemble.kill(2);

        LongStream.of(9, 4, 2).forEach(successor -> ensemble.requestHandOver(asked, successor));

        assertThat(refusalsAt(asked))
                .containsExactly(
                        "server 9 is not a member of the ensemble",
                        "server 4 cannot lead: it is an observer, or its weight is 0",
                        "server 2 is not in sync with the leader; try again when it is");
        assertThat(ensemble.leaders).hasSize(1);
    }

    @Test
    void serversThatDoNotLeadRefuse() {
        ensemble.start(1);
        ensemble.requestHandOver(1, 2);
        ensemble.stuckDisks.add(3L);
        ensemble.start(2, 3);
        ensemble.passUntil(() -> ensemble.status(3).state() == ServerState.LEADING);
        ensemble.requestHandOver(3, 1);
        ensemble.requestHandOver(1, 2);
        ensemble.stuckDisks.clear();
        ensemble.passUntil(ensemble::allServe);
        askLeaderToChoose(2);

        assertThat(refusalsAt(1)).containsExactly("this server has no leader", "this server is not the leader");
        assertThat(refusalsAt(2)).containsExactly("this server is not the leader");
        assertThat(refusalsAt(3)).containsExactly("the leader is not serving yet");
    }

    @Test
    void standaloneServerRefuses() {
        ensemble = new LockstepEnsemble(1);
        ensemble.begin();

        askLeaderToChoose(1);

        assertThat(refusalsAt(1)).containsExactly("this server is standalone");
    }

    @Test
    void secondSuccessorAndARestoreAreRefused() {
        ensemble.begin();
        ensemble.requestHandOver(3, 1);

        ensemble.requestHandOver(3, 1);
        askLeaderToChoose(3);
        ensemble.requestHandOver(3, 2);
        ensemble.server(3).post(new Event.RestoreRequested(ensemble.tree(3)));

        assertThat(refusalsAt(3)).containsExactly("the leader is already handing over to server 1");
        assertThat(ensemble.reportsOf(3, Effect.Restored.class).getFirst().failure())
                .contains("only an active leader");
        assertThat(ensemble.leaderId()).isEqualTo(1);
    }

    @Test
    void reconfigurationInProgressIsRefused() {
        ensemble.enableReconfig();
        ensemble.begin();
        ensemble.open(3).send(new Request.Reconfig(null, "2", null, -1));

        ensemble.requestHandOver(3, 1);

        assertThat(refusalsAt(3)).containsExactly("a reconfiguration or a restore is in progress");
    }

    @Test
    void linkOfAnUnknownPeerCannotAskForAHandOver() {
        ensemble.begin();
        LinkId link = new LinkId(100);
        ensemble.server(3).post(new Event.LearnerConnected(link));

        ensemble.server(3).post(new Event.FromLearner(link, new PeerMessage.HandOverRequest(new ServerId(1))));
        ensemble.settle();

        assertThat(ensemble.leaderId()).isEqualTo(3);
    }

    // ---- with ZooKeeper

    @Test
    void zooKeeperFollowerGetsNoNewPacketsAndJoinsTheSuccessor() {
        ensemble.disguiseAsZooKeeper(1);
        List<Object> received = new ArrayList<>();
        ensemble.onEvent = (server, event) -> {
            if (server.id.value() == 1 && event instanceof Event.FromLeader(var _, var message)) {
                received.add(message);
            }
        };
        ensemble.begin();

        ensemble.requestHandOver(3, 1);
        askLeaderToChoose(3);
        ensemble.passUntil(() -> ensemble.leads(2) && ensemble.allServe());

        assertThat(refusalsAt(3)).containsExactly("server 1 runs ZooKeeper, and cannot take over");
        assertThat(received).doesNotHaveAnyElementsOfTypes(PeerMessage.HandOver.class, PeerMessage.InSync.class);
        assertThat(ensemble.leaders).hasSize(2);
    }

    @Test
    void handOverNeedsAQuorumThatSupportsIt() {
        ensemble = new LockstepEnsemble(5);
        LongStream.of(1, 2, 3).forEach(ensemble::disguiseAsZooKeeper);
        ensemble.begin();

        ensemble.requestHandOver(5, 4);

        assertThat(refusalsAt(5)).containsExactly("too few servers are in sync and support a handover");
    }

    @Test
    void zooKeeperLeaderIsNotAsked() {
        ensemble.disguiseAsZooKeeper(3);
        ensemble.begin();

        ensemble.requestHandOver(1, 1);

        assertThat(refusalsAt(1)).containsExactly("leader 3 runs ZooKeeper, and cannot hand over");
    }

    // ---- a successor that fails

    @ParameterizedTest
    @ValueSource(strings = {"dies", "misses the packet", "is frozen", "has a stalled disk"})
    void electionFollowsIfTheSuccessor(String fault) {
        TestClient client = ensemble.beginWithClientAt(2);
        ensemble.requestHandOver(3, 1);
        client.create();

        switch (fault) {
            case "dies" -> ensemble.crash(1);
            case "misses the packet" -> ensemble.network.breakLinksOf(1);
            case "is frozen" -> ensemble.server(1).freeze();
            default -> ensemble.stuckDisks.add(1L);
        }
        int millis = ensemble.passUntil(() -> !client.acknowledged.isEmpty() || !client.isConnected());

        assertThat(client.acknowledged).hasSize(1);
        assertThat(millis).isLessThan(4 * LEADER_TIMEOUT_MILLIS);
        assertThat(ensemble.loggedXids(2, client)).containsExactly(1);
    }

    /// The followers have LEADERINFO, so they would wait for `initLimit`.
    @Test
    void successorWhoseDiskStallsAfterDiscoveryGivesWay() {
        ensemble.begin();
        ensemble.onEffect = (server, effect) -> {
            if (server.id.value() == 1 && effect instanceof Effect.SendToPeer(var _, PeerMessage.LeaderInfo _)) {
                ensemble.stuckDisks.add(1L);
            }
        };
        ensemble.requestHandOver(3, 1);
        ensemble.settle();

        assertThat(ensemble.passUntilServing(2, 3)).isBetween(LEADER_TIMEOUT_MILLIS, 3 * LEADER_TIMEOUT_MILLIS);
    }

    @Test
    void electionStartsAtOnceIfTheSuccessorsConnectionsClose() {
        ensemble.begin();
        ensemble.stuckDisks.add(1L);
        ensemble.open(3);
        ensemble.requestHandOver(3, 1);

        ensemble.kill(1);

        assertThat(ensemble.leaderId()).isEqualTo(3);
        assertThat(ensemble.status(3).epoch()).isEqualTo(2);
    }

    @Test
    void successorWithoutFollowersGivesUp() {
        ensemble.begin();
        ensemble.partition(1, 2);
        ensemble.network.block(1, 3);
        ensemble.requestHandOver(3, 1);
        ensemble.settle();
        assertThat(ensemble.status(1).state()).isEqualTo(ServerState.LEADING);

        assertThat(ensemble.passUntil(() -> ensemble.status(1).state() == ServerState.LOOKING))
                .isEqualTo(2 * LEADER_TIMEOUT_MILLIS);
        assertThat(ensemble.explanations(1)).contains("no quorum of followers connected in time");
    }
}
