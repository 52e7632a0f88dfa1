package io.quorate.benchmark.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.protocol.client.Request;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class QuietClientTest {
    @Test
    void aDisconnectIsCountedAndTheUnansweredWriteIsRepeated() throws Exception {
        var writes = new AtomicInteger();
        try (var server = ScriptedServer.start(
                (_, xid, request) -> request instanceof Request.SetData && writes.incrementAndGet() == 1
                        ? null
                        : ScriptedServer.correctReply(xid, request))) {
            QuietClient.Result result = QuietClient.run(List.of(server.address()), Duration.ofMillis(25));

            assertThat(writes).hasValue(3);
            assertThat(result.disconnects()).isOne();
            assertThat(result.lostSessions()).isZero();
        }
    }
}
