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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class TlsTest {
    @TempDir
    Path temporary = Path.of("");

    private TlsKeys keys;

    @BeforeEach
    void makeKeys() throws IOException {
        keys = TlsKeys.create(temporary);
    }

    private ScriptedServer server() throws IOException {
        return ScriptedServer.start(keys, (_, xid, request) -> ScriptedServer.correctReply(xid, request));
    }

    private static List<RequestSource> each(int clients, int times, Request request) {
        return Stream.<RequestSource>generate(
                        () -> new Script(Collections.nCopies(times, request).iterator()))
                .limit(clients)
                .toList();
    }

    @Test
    void everyRequestIsAnsweredOverTls() throws Exception {
        try (var server = server();
                Load load = Load.connect(List.of(new Endpoint(server.address().address(), keys)), 3)) {
            var get = new Request.Watchable(OpCode.GET_DATA, "/a", false);
            LoadStats stats = load.run(each(3, 1000, get), 20, Load.UNTIL_EXHAUSTED);
            assertThat(stats.operations()).isEqualTo(3000);
            assertThat(stats.errors()).isEmpty();
        }
    }

    /// More bytes are in flight than the socket's buffer holds.
    @Test
    void bytesBeyondTheSocketBufferAreSentLater() throws Exception {
        try (var server = server();
                Load load = Load.connect(List.of(new Endpoint(server.address().address(), keys)), 1)) {
            var set = new Request.SetData("/a", new byte[30_000], -1);
            assertThat(load.run(each(1, 1000, set), 1000, Load.UNTIL_EXHAUSTED).operations())
                    .isEqualTo(1000);
        }
    }

    @Test
    void eachNewSessionDoesAHandshake() throws Exception {
        try (var server = server()) {
            LoadStats stats = SessionChurn.run(new Endpoint(server.address().address(), keys), 2, 1);
            assertThat(stats.operations()).isEqualTo(2);
            assertThat(server.connections()).isEqualTo(2);
        }
    }

    @Test
    void aPlaintextClientIsRejected() throws Exception {
        try (var server = server()) {
            assertThatThrownBy(() -> Load.connect(List.of(server.address()), 1)).isInstanceOf(Exception.class);
        }
    }
}
