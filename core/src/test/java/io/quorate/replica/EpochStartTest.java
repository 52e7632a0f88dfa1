package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ServerState;
import org.junit.jupiter.api.Test;

/// An elected leader and its followers do not wait for each other until `initLimit`.
class EpochStartTest {
    private static final String STEPS_DOWN = "voted for it, but is looking for a leader again";

    private final LockstepEnsemble ensemble = new LockstepEnsemble(3);

    /// Server 1 ends the election first, so it dials before server 2 listens.
    @Test
    void followerReachesItsLeaderThroughAProxy() {
        ensemble.network.hasProxy = true;
        ensemble.start(1);
        ensemble.start(2);
        ensemble.server(1).post(new Event.PeerLost(new ServerId(3)));

        assertThat(ensemble.passUntilServing(1, 2)).isLessThan(400);
        assertThat(ensemble.explanations(1)).doesNotContain("round 2");
    }

    @Test
    void leaderStepsDownWhenItsOnlyElectorLooksAgain() {
        ensemble.start(1);
        ensemble.start(2);
        ensemble.settle();
        ensemble.partition(1, 2);
        ensemble.passUntil(() -> ensemble.explanations(1).contains("round 2"));
        assertThat(ensemble.status(2).state()).isEqualTo(ServerState.LEADING);

        ensemble.heal();

        assertThat(ensemble.passUntilServing(1, 2)).isLessThan(500);
        assertThat(ensemble.explanations(2)).contains(STEPS_DOWN);
    }

    @Test
    void leaderStaysWhileOtherElectorsCanCompleteItsQuorum() {
        ensemble.stuckDisks.add(3L);
        ensemble.startAll();
        ensemble.settle();
        ensemble.network.block(3, 1);
        ensemble.server(1).post(new Event.LinkLost(new LinkId(-1)));
        ensemble.passUntil(() -> ensemble.explanations(1).contains("round 2"));

        ensemble.stuckDisks.clear();
        ensemble.heal();
        ensemble.passUntil(ensemble::allServe);

        assertThat(ensemble.explanations(3)).doesNotContain(STEPS_DOWN);
        assertThat(ensemble.leaders).containsOnlyKeys(1L);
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
