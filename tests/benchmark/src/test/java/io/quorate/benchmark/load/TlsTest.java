package io.quorate.benchmark.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class TlsTest {
    private static TlsKeys keys;

    @AutoClose
    private final ScriptedServer server;

    private final Endpoint secure;

    @BeforeAll
    static void createKeys(@TempDir Path directory) throws IOException {
        keys = TlsKeys.create(directory);
    }

    TlsTest() throws IOException {
        server = ScriptedServer.start(keys);
        secure = new Endpoint(server.address().address(), keys);
    }

    private static List<RequestSource> each(int clients, int times, Request request) {
        return Stream.<RequestSource>generate(
                        () -> new Script(Collections.nCopies(times, request).iterator()))
                .limit(clients)
                .toList();
    }

    @Test
    void everyRequestIsAnsweredOverTls() throws Exception {
        try (Load load = Load.connect(List.of(secure), 3)) {
            var get = new Request.Watchable(OpCode.GET_DATA, "/a", false);
            LoadStats stats = load.run(each(3, 100, get), 20, Load.UNTIL_EXHAUSTED);
            assertThat(stats.operations()).isEqualTo(300);
            assertThat(stats.errors()).isEmpty();
        }
    }

    /// More bytes are in flight than the socket's buffer holds.
    @Test
    void bytesBeyondTheSocketBufferAreSentLater() throws Exception {
        try (Load load = Load.connect(List.of(secure), 1)) {
            var set = new Request.SetData("/a", new byte[30_000], -1);
            assertThat(load.run(each(1, 400, set), 400, Load.UNTIL_EXHAUSTED).operations())
                    .isEqualTo(400);
        }
    }

    @Test
    void eachNewSessionDoesAHandshake() throws Exception {
        LoadStats stats = SessionChurn.run(List.of(secure), 2, 1);
        assertThat(stats.operations()).isEqualTo(2);
        assertThat(server.connections()).isEqualTo(2);
    }

    @Test
    void aPlaintextClientIsRejected() throws Exception {
        assertThatThrownBy(() -> Load.connect(List.of(server.address()), 1)).isInstanceOf(Exception.class);
    }
}
