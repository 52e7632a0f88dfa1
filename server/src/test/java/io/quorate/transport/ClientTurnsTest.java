package io.quorate.transport;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Loopback;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import io.quorate.transport.clients.TransportSettings;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Several clients send many requests before their event loop polls its sockets. The test counts how many
/// requests reach the replica until it has one from each client.
final class ClientTurnsTest extends ClientPortFixture {
    private static final int CLIENTS = 5;
    private static final int REQUESTS = 4000;
    private static final int MAX_IN_FLIGHT = TransportSettings.OUTSTANDING_PER_CONNECTION;
    private static final int WARM_UP_REQUESTS = 100;

    private final LinkedBlockingQueue<ConnectionId> senders = new LinkedBlockingQueue<>();
    private final List<RawClient> clients = new ArrayList<>();

    @BeforeEach
    void startListener() {
        start(TestLimits.of(), this::answer, (_, _) -> null);
    }

    /// Without turns, each client would fill its limit of outstanding requests before the next is read. A turn
    /// is 64 requests, but several reads may occur in a row, so about 256 arrive from each client.
    @Test
    void clientsAreReadInTurns() throws Exception {
        for (int i = 0; i < CLIENTS; i++) {
            connectAndWarmUp();
        }
        Phaser pause = new Phaser(2);
        loops.forClients().execute(() -> {
            pause.arriveAndAwaitAdvance();
            pause.arriveAndAwaitAdvance();
        });
        pause.arriveAndAwaitAdvance();
        for (RawClient client : clients) {
            client.send(manyRequests());
        }
        senders.clear();
        pause.arriveAndAwaitAdvance();

        Set<ConnectionId> received = new HashSet<>();
        int requests = 0;
        while (received.size() < CLIENTS) {
            received.add(requireNonNull(senders.poll(Loopback.TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)));
            requests++;
        }
        assertThat(requests).isLessThan(CLIENTS * MAX_IN_FLIGHT / 2);
    }

    private static byte[] manyRequests() {
        byte[][] requests = new byte[REQUESTS][];
        Arrays.fill(requests, RawClient.request(1, PING));
        return RawClient.concat(requests);
    }

    private void connectAndWarmUp() throws IOException {
        RawClient client = connect();
        clients.add(client);
        client.send(RawClient.handshake());
        client.readFrame();
        // A client may have only a few requests in flight until its replies are known to be small.
        for (int i = 0; i < WARM_UP_REQUESTS; i++) {
            client.send(RawClient.request(1, PING));
            client.readFrame();
        }
    }

    private void answer(Event event) {
        switch (event) {
            case Event.ClientHandshake handshake -> send(handshake.connection(), SESSION);
            case Event.ClientRequest request -> {
                senders.add(request.connection());
                send(request.connection(), pong(request.xid()));
            }
            default -> {
                // A client has disconnected.
            }
        }
    }
}
