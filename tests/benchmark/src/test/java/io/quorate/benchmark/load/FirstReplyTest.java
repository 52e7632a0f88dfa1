package io.quorate.benchmark.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Eventually;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class FirstReplyTest {
    /// Each request is held until a client has given up and connected again, twice.
    @Test
    void waitsForAServerThatHoldsRequests() throws Exception {
        var started = new CompletableFuture<ScriptedServer>();
        ScriptedServer.Answers holding = (_, xid, request) -> {
            int before = started.join().connections();
            // Closing the server interrupts the requests that it still holds.
            Eventually.holds(
                    "two more connections",
                    () -> started.join().connections() >= before + 2
                            || Thread.currentThread().isInterrupted());
            return ScriptedServer.correctReply(xid, request);
        };
        try (var server = ScriptedServer.start(holding)) {
            started.complete(server);
            FirstReply.toWrite(List.of(server.address()));
            assertThat(server.connections()).isGreaterThanOrEqualTo(3);
        }
    }
}
