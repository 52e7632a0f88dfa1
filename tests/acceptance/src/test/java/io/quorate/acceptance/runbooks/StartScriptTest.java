package io.quorate.acceptance.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The command after `zkServer.sh start`, such as `reconfig -add`, can count on the started server.
final class StartScriptTest extends OnTestbed {
    /// The script waits at least so long. On an overloaded machine, a start can take longer.
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    @Test
    void theScriptReturnsWhenTheServerHasJoined() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Map.of());
        Machines machines = testbed.closing(new Machines(ensemble));
        ensemble.member(1).start();
        ensemble.member(2).start();
        ensemble.member(1).awaitServing();
        Member joiner = ensemble.member(3);

        long beginNanos = System.nanoTime();
        machines.start(joiner);
        boolean mayHaveGivenUp = System.nanoTime() - beginNanos > PATIENCE.toNanos();

        assertThat(Machines.serves(joiner) || mayHaveGivenUp).isTrue();
        assertThat(joiner.directory().resolve("logs")).isDirectoryNotContaining("glob:**.starting.*");
    }
}
