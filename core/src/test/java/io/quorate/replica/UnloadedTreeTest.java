package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.client.Requests;
import io.quorate.protocol.peer.PeerMessage;
import org.junit.jupiter.api.Test;

/// Server 1 returns and gets a snapshot from server 3.
final class UnloadedTreeTest {
    private static final long LIMIT = 200_000;

    private final TestEnsemble ensemble = new TestEnsemble(3, 1);
    private boolean wasUnloaded;

    private void leaveWith(int bytes) {
        ensemble.guards = new GuardSettings(true, LIMIT, LIMIT);
        ensemble.peers = PeerLimits.DEFAULT.with(
                new SyncLimits(true, 10, 100, SyncLimits.DEFAULT.recentBytes(), SyncLimits.DEFAULT.logFactor()));
        ensemble.startServing();
        TestClient client = ensemble.connectedClient("client", 3);
        assertThat(ensemble.errorOf(client, Requests.create("/kept", new byte[bytes], 0)))
                .isEqualTo(ErrorCode.OK);
        ensemble.settle();
        ensemble.crash(1);
        ensemble.create(client, "/missed", 0);
        ensemble.onStep = server ->
                wasUnloaded |= server.id.value() == 1 && server.running().tree().isOutline();
    }

    @Test
    void aSmallTreeStaysInMemory() {
        leaveWith(10_000);

        ensemble.start(1);
        ensemble.awaitAllServing();

        assertThat(wasUnloaded).isFalse();
    }

    @Test
    void aLargeTreeMakesRoomForTheSnapshot() {
        leaveWith(100_000);

        ensemble.start(1);
        ensemble.awaitAllServing();

        assertThat(wasUnloaded).isTrue();
        assertThat(ensemble.haveSameState()).isTrue();
    }

    @Test
    void itIsLoadedAgainIfTheSnapshotDoesNotArrive() {
        leaveWith(100_000);
        ensemble.onEvent = (server, event) -> {
            if (event instanceof Event.FromLeader(var _, PeerMessage.Snap _) && server.id.value() == 1) {
                ensemble.isolate(1);
            }
        };

        ensemble.start(1);
        ensemble.await(() -> wasUnloaded && !ensemble.tree(1).isOutline(), 60);

        assertThat(ensemble.tree(1).find("/kept")).isNotNull();
        assertThat(ensemble.tree(1).find("/missed")).isNull();
        ensemble.onEvent = (_, _) -> {};
        ensemble.heal();
        ensemble.awaitAllServing();
        assertThat(ensemble.haveSameState()).isTrue();
    }
}
