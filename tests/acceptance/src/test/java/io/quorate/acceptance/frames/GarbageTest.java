package io.quorate.acceptance.frames;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.RawSession;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Eventually;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A thousand open connections send garbage to a server with a heap of 192 MB, which exits if it needs more.
/// Another session must be served meanwhile.
final class GarbageTest {
    private static final int CONNECTIONS = 1_000;
    private static final int SESSION_MILLIS = 60_000;
    private static final int PINGS = 100;
    private static final int MAX_FRAME = 0xfffff;

    @RegisterExtension
    final Testbed testbed = new Testbed();

    private final CountDownLatch said = new CountDownLatch(CONNECTIONS);

    private enum Misbehavior {
        /// Random bytes instead of a handshake.
        NOISE {
            @Override
            void send(Socket socket, Random random) throws IOException {
                byte[] noise = new byte[random.nextInt(1, 200_000)];
                random.nextBytes(noise);
                socket.getOutputStream().write(noise);
            }
        },
        /// A large request without its last byte.
        HALF_A_REQUEST {
            @Override
            void send(Socket socket, Random random) throws IOException {
                begin(socket);
                socket.getOutputStream().write(new Bytes().number(MAX_FRAME).unframed());
                socket.getOutputStream().write(new byte[MAX_FRAME - 1]);
            }
        },
        /// Requests large replies and does not read them.
        NEVER_READS {
            @Override
            void send(Socket socket, Random random) throws IOException {
                begin(socket);
                for (int i = 1; i <= 300; i++) {
                    socket.getOutputStream()
                            .write(Bytes.header(i, 4).text("/large").one(0).framed());
                }
            }
        },
        /// Requests that cannot be decoded, many of them.
        MALFORMED {
            @Override
            void send(Socket socket, Random random) throws IOException {
                begin(socket);
                for (int i = 1; i <= 300; i++) {
                    byte[] body = new byte[random.nextInt(60)];
                    random.nextBytes(body);
                    socket.getOutputStream()
                            .write(Bytes.header(i, random.nextInt(1, 10))
                                    .raw(body)
                                    .framed());
                }
            }
        },
        /// Several large requests in a row.
        LARGE {
            @Override
            void send(Socket socket, Random random) throws IOException {
                begin(socket);
                byte[] request = Bytes.header(1, 5)
                        .text("/nowhere")
                        .number(900_000)
                        .repeated(0, 900_000)
                        .number(-1)
                        .framed();
                for (int i = 0; i < 3; i++) {
                    socket.getOutputStream().write(request);
                }
            }
        };

        abstract void send(Socket socket, Random random) throws IOException;

        private static void begin(Socket socket) throws IOException {
            socket.getOutputStream().write(Bytes.newSession(SESSION_MILLIS));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            in.skipNBytes(in.readInt());
        }
    }

    @Test
    void aThousandMisbehavingConnectionsNeitherExhaustMemoryNorBlockOthers() throws Exception {
        Ensemble ensemble = testbed.ensemble(1, Map.of("maxSessionTimeout", "120000"));
        ensemble.asProcesses().start();
        Member server = ensemble.member(1);
        try (StockClient client = StockClient.connect(server)) {
            client.create("/large", new byte[900_000]);
        }
        List<Socket> sockets = new ArrayList<>();
        try (RawSession bystander = new RawSession(server, SESSION_MILLIS);
                ExecutorService senders = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
                for (int i = 0; i < CONNECTIONS; i++) {
                    Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.clientPort());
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
                for (Socket socket : sockets) {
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

    private void misbehave(Misbehavior misbehavior, Socket socket, Random random) {
        try {
            misbehavior.send(socket, random);
        } catch (IOException _) {
            // The server may close the connection.
        } finally {
            said.countDown();
        }
    }
}
