package io.quorate.replica;

import static io.quorate.model.ErrorCode.BAD_ARGUMENTS;
import static io.quorate.model.ErrorCode.NO_NODE;
import static io.quorate.model.ErrorCode.OK;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Requests;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The limit for the watches and credentials on one server.
final class ClientMemoryTest {
    private static final long LIMIT = 256 << 10;
    private static final String LONG_NAME = "x".repeat(1000);

    private final TestEnsemble ensemble = new TestEnsemble(1, 1);
    private int paths;

    @BeforeEach
    void start() {
        ensemble.guards = new GuardSettings(true, LIMIT);
        ensemble.startServing();
    }

    private TestClient connect() {
        return ensemble.connectedClient("client", 1);
    }

    private MemoryUse.Clients use() {
        return ensemble.status(1).memory().clients();
    }

    private ErrorCode watch(TestClient client) {
        return ensemble.errorOf(client, Requests.exists("/" + LONG_NAME + paths++, true));
    }

    private TestClient flooded() {
        TestClient flood = connect();
        while (watch(flood) == NO_NODE) {
            assertThat(use().usedBytes()).isLessThan(2 * LIMIT);
        }
        return flood;
    }

    @Test
    void onlyTheHeaviestClientGetsNoMoreWatches() {
        TestClient modest = connect();
        TestClient flood = flooded();

        assertThat(use().isFull()).isTrue();
        assertThat(ensemble.errorOf(flood, new Request.WatchSelection(OpCode.ADD_WATCH, "/", 1)))
                .isEqualTo(BAD_ARGUMENTS);
        assertThat(ensemble.errorOf(flood, Requests.exists("/", false))).isEqualTo(OK);
        assertThat(watch(modest)).isEqualTo(NO_NODE);
        assertThat(use().refusedRequests()).isEqualTo(2);

        flood.disconnect();
        modest.disconnect();
        assertThat(use().usedBytes()).isZero();
    }

    @Test
    void theHeaviestClientIsDisconnectedWhenOthersNeedItsRoom() {
        TestClient modest = connect();
        TestClient flood = flooded();

        for (int i = 0; i < 50; i++) {
            assertThat(watch(modest)).isEqualTo(NO_NODE);
        }

        assertThat(flood.closedBecause).contains("watches and credentials");
    }

    @Test
    void theHeaviestClientIsDisconnectedWhenTheTreeNeedsItsRoom() {
        TestClient writer = connect();
        TestClient flood = flooded();

        ensemble.call(writer, Requests.create("/a", new byte[100_000], 0));
        ensemble.await(flood::hasLostConnection, 1);

        assertThat(ensemble.closeReasons).containsExactly(DisconnectReason.MEMORY);
    }

    @Test
    void watchesThatCannotBeRestoredCloseTheConnection() {
        TestClient flood = flooded();

        flood.send(new Request.SetWatches(
                OpCode.SET_WATCHES, 0, List.of(), List.of("/a"), List.of(), List.of(), List.of()));

        assertThat(ensemble.closeReasons).containsExactly(DisconnectReason.MEMORY);
    }

    @Test
    void tooManyCredentialsCloseTheConnectionWithoutAnError() {
        TestClient flood = connect();
        for (int i = 0; flood.isConnected(); i++) {
            flood.send(new Request.Auth(0, "digest", (LONG_NAME + i + ":secret").getBytes(StandardCharsets.UTF_8)));
        }

        assertThat(ensemble.closeReasons).containsExactly(DisconnectReason.MEMORY);
        assertThat(flood.replies()).hasSizeGreaterThan(100).allMatch(reply -> reply.error() == OK);
        assertThat(use().usedBytes()).isZero();
    }

    @Test
    void aQueuedReadLeavesNoWatchBehindAClosedConnection() {
        TestClient client = connect();

        client.create("/a");
        client.send(new Request.Unknown(999));
        client.watch("/a");
        ensemble.await(client::hasLostConnection, 1);

        assertThat(ensemble.status(1).counts().watches()).isZero();
    }
}
