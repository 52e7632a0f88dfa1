package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.protocol.peer.PeerMessage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// A client of server 1 is held while that server follows several leaders, or its leader, server 3, twice.
class RepeatedHoldsTest {
    private final LockstepEnsemble ensemble = new LockstepEnsemble(3);
    private final TestClient client = ensemble.beginWithClientAt(1);

    @Test
    void holdOutlastsALeaderThatFailsDuringSynchronization() {
        client.watch("/a");
        client.read();
        ensemble.network.block(3, 1);
        client.create("/a");
        ensemble.blockAfterDelivery(1, 3);
        client.create("/b");
        ensemble.crash(3);
        ensemble.servers.values().forEach(server -> server.post(new Event.PeerLost(new ServerId(3))));
        ensemble.tripsUntil(() -> ensemble.status(1).epoch() == 2, 40);
        assertThat(ensemble.status(1).phase()).isEqualTo("synchronization");
        ensemble.crash(2);
        ensemble.heal();
        ensemble.pass(100);
        assertThat(client.read()).isEmpty();

        ensemble.start(3);
        ensemble.passUntilServing(1, 3);

        assertThat(client.read()).containsExactly("event CREATED /a", "CREATE /a: OK", "CREATE /b: OK");
        assertThat(ensemble.loggedXids(3, client)).containsExactly(2, 3);
        assertThat(ensemble.reportsOf(1, Effect.HoldEnded.class)).hasSize(1);
    }

    @Test
    void writeThatIsLostTwiceHappensOnce() {
        ensemble.network.block(1, 3);
        client.create("/a");
        ensemble.onEffect = (server, effect) -> {
            if (effect instanceof Effect.SendToPeer(var _, PeerMessage.Forward _)) {
                ensemble.network.block(1, 2);
            }
        };
        ensemble.kill(3);
        ensemble.passUntilServing(1, 2);
        ensemble.onEffect = (_, _) -> {};
        ensemble.kill(2);
        ensemble.heal();

        ensemble.start(3);
        ensemble.passUntilServing(1, 3);

        assertThat(client.read()).containsExactly("CREATE /a: OK");
        assertThat(ensemble.loggedXids(3, client)).containsExactly(1);
        assertThat(ensemble.reportsOf(1, Effect.HoldEnded.class))
                .extracting(Effect.HoldEnded::resentWrites)
                .containsExactly(1, 1);
    }

    /// As with a write that is too large for a ZooKeeper leader.
    @Test
    void writeThatBreaksTheLinkIsGivenUp() {
        TestClient bystander = ensemble.open(1);
        ensemble.onEffect = (_, effect) -> {
            if (effect instanceof Effect.SendToPeer(var _, PeerMessage.Forward forward)
                    && forward.session().equals(client.session)
                    && forward.cxid() > 0) {
                ensemble.network.breakLinksOf(1);
            }
        };

        client.create("/fatal");
        ensemble.passUntil(client::hasLostConnection);
        ensemble.passUntilServing(1);
        bystander.create("/a");
        ensemble.pass(100);

        assertThat(bystander.read()).containsExactly("CREATE /a: OK");
        assertThat(client.closedBecause).contains("whenever a write was sent again");
        assertThat(ensemble.reportsOf(1, Effect.HoldEnded.class))
                .extracting(Effect.HoldEnded::resentWrites)
                .containsExactly(1, 1, 0);
    }

    @Test
    void eachWriteMayBeSentAgain() {
        for (int i = 0; i < 4; i++) {
            ensemble.network.breakLinksOf(1);
            client.create("/a" + i);
            ensemble.pass(500);

            assertThat(client.read()).containsExactly("CREATE /a" + i + ": OK");
        }
        assertThat(ensemble.reportsOf(1, Effect.HoldEnded.class))
                .extracting(Effect.HoldEnded::resentWrites)
                .containsExactly(1, 1, 1, 1);
    }

    /// The link breaks before the client's activity is reported.
    @Test
    void rejoiningRenewsTheSession() {
        List<SessionId> renewed = new ArrayList<>();
        ensemble.silent.add(client);
        ensemble.pass(500);
        client.ping();
        ensemble.onEffect = (_, effect) -> {
            if (effect instanceof Effect.ConnectToLeader) {
                renewed.clear();
            } else if (effect instanceof Effect.SendToPeer(var _, PeerMessage.Renew renew)) {
                renewed.addAll(renew.touched().keySet());
            }
        };

        ensemble.network.breakLinksOf(1);
        ensemble.pass(500);

        assertThat(renewed).containsExactly(client.session);
    }

    /// The first write is proposed when the link breaks, but committed only after the follower has returned.
    @Test
    void followerThatRejoinsItsLeaderWaitsForItsEarlierWrites() {
        ensemble.stuckDisks.addAll(List.of(2L, 3L));
        ensemble.network.block(3, 1);
        client.create("/proposed");
        ensemble.blockAfterDelivery(1, 3);
        client.create("/lost");
        ensemble.server(1).post(new Event.LinkLost(new LinkId(-1)));
        ensemble.heal();
        ensemble.passUntil(() -> ensemble.status(1).phase().equals("broadcast"));
        assertThat(ensemble.status(1).holding()).isTrue();
        assertThat(client.read()).isEmpty();

        ensemble.stuckDisks.clear();
        ensemble.passUntilServing(1);

        assertThat(ensemble.status(1).epoch()).isEqualTo(1);
        assertThat(client.read()).containsExactly("CREATE /proposed: OK", "CREATE /lost: OK");
        assertThat(ensemble.loggedXids(3, client)).containsExactly(1, 2);
    }
}
