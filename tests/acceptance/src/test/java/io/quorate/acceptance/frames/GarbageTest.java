package io.quorate.acceptance.frames;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.FrameConnection;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.RawSession;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A thousand open connections send garbage to a server with a heap of 192 MB, which exits if it needs more.
/// Another session must be served meanwhile.
final class GarbageTest extends OnTestbed {
    private static final int CONNECTIONS = 1_000;
    private static final int SESSION_MILLIS = 60_000;
    private static final int PINGS = 100;
    private static final int MAX_FRAME = 0xfffff;
    private static final byte[] INCOMPLETE =
            new Bytes().number(MAX_FRAME).raw(new byte[MAX_FRAME - 1]).unframed();
    private static final byte[] LARGE_WRITE = Bytes.header(1, 5)
            .text("/nowhere")
            .text("x".repeat(900_000))
            .number(-1)
            .framed();

    private final CountDownLatch said = new CountDownLatch(CONNECTIONS);

    private enum Misbehavior {
        /// Random bytes instead of a handshake.
        NOISE,
        /// A large request without its last byte.
        HALF_A_REQUEST,
        /// Requests large replies and does not read them.
        NEVER_READS,
        /// Requests that cannot be decoded, many of them.
        MALFORMED,
        /// Several large requests in a row.
        LARGE
    }

    @Test
    @Tag("long")
    void aThousandMisbehavingConnectionsNeitherExhaustMemoryNorBlockOthers() throws Exception {
        Ensemble ensemble = testbed.ensemble(1, Map.of("maxSessionTimeout", "120000"));
        ensemble.asProcesses().start();
        Member server = ensemble.member(1);
        try (StockClient client = StockClient.connect(server)) {
            client.create("/large", new byte[900_000]);
        }
        List<FrameConnection> sockets = new ArrayList<>();
        try (RawSession bystander = new RawSession(server, SESSION_MILLIS);
                ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                for (int i = 0; i < CONNECTIONS; i++) {
                    var socket = new FrameConnection(server.clientPort(), 0);
                    sockets.add(socket);
                    Misbehavior misbehavior = Misbehavior.values()[i % Misbehavior.values().length];
                    Random random = new Random(i);
                    senders.execute(() -> misbehave(misbehavior, socket, random));
                }
                for (int i = 0; i < PINGS; i++) {
                    bystander.createEphemeral("/" + i);
                    bystander.ping();
                }
                // Some writers never finish, as the server applies back-pressure.
                boolean _ = said.await(5, TimeUnit.SECONDS);
                bystander.ping();
                assertThat(server.alive()).isTrue();
            } finally {
                for (FrameConnection socket : sockets) {
                    socket.close();
                }
            }
        }
        Eventually.passes(
                "the connections and their buffers are released",
                () -> assertThat(server.ask("mntr"))
                        .contains("zk_num_alive_connections\t1\n", "zk_waiting_output_bytes\t0\n"));
        assertThat(server.logLines()).noneMatch(line -> line.contains("OutOf") || line.contains("ERROR"));
    }

    private void misbehave(Misbehavior misbehavior, FrameConnection socket, Random random) {
        try {
            if (misbehavior != Misbehavior.NOISE) {
                socket.sendBytes(Bytes.newSession(SESSION_MILLIS));
                socket.receive();
            }
            switch (misbehavior) {
                case NOISE -> socket.sendBytes(noise(random, 1, 200_000));
                case HALF_A_REQUEST -> socket.sendBytes(INCOMPLETE);
                case NEVER_READS ->
                    socket.send(many(xid -> Bytes.header(xid, 4).text("/large").one(0)));
                case MALFORMED ->
                    socket.send(
                            many(xid -> Bytes.header(xid, random.nextInt(1, 10)).raw(noise(random, 0, 60))));
                case LARGE -> {
                    for (int i = 0; i < 3; i++) {
                        socket.sendBytes(LARGE_WRITE);
                    }
                }
            }
        } catch (IOException _) {
            // The server may close the connection.
        } finally {
            said.countDown();
        }
    }

    private static List<byte[]> many(IntFunction<Bytes> request) {
        return IntStream.rangeClosed(1, 300)
                .mapToObj(request)
                .map(Bytes::unframed)
                .toList();
    }

    private static byte[] noise(Random random, int minBytes, int maxBytes) {
        byte[] noise = new byte[random.nextInt(minBytes, maxBytes)];
        random.nextBytes(noise);
        return noise;
    }
}
