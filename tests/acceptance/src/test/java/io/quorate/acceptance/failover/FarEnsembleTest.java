package io.quorate.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Early commits make reads neither slow nor stale, with round trips of 80 ms. A client of a follower
/// creates znodes. After each reply, it reads at another server. The property `baddays.home` names
/// another release of Quorate.
@Tag("long")
final class FarEnsembleTest extends OnTestbed {

    private static final int WRITES = 40;

    /// Half a round trip: a read after this time misses a write only if its server is a round trip behind.
    private static final Duration ONE_WAY = Duration.ofMillis(40);

    private record Result(long medianWriteMillis, int slowReads, int staleReads) {}

    /// @param reader 2 follows, 3 leads and 4 observes
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4})
    void readsAreNeitherSlowNorStale(int reader) throws Exception {
        Result early = measure(Flavor.QUORATE, Map.of(), reader);
        Result late = measure(Flavor.QUORATE, Map.of("earlyCommits", "false"), reader);
        measure(Flavor.APACHE, Map.of(), reader);

        assertThat(List.of(early, late)).allSatisfy(result -> {
            // An extra round trip affects each read, and a busy machine only some.
            assertThat(result.slowReads()).isLessThan(WRITES / 2);
            assertThat(result.staleReads()).isLessThanOrEqualTo(reader == 3 ? 0 : WRITES / 2);
        });
    }

    private Result measure(Flavor flavor, Map<String, String> settings, int reader) throws Exception {
        int servers = Math.max(3, reader);
        var plan = new Ensemble.Plan(Collections.nCopies(servers, flavor), servers, reader == 4 ? Set.of(4) : Set.of());
        try (Ensemble ensemble = testbed.proxiedEnsemble(plan, settings)) {
            String home = System.getProperty("baddays.home");
            if (home != null) {
                ensemble.members().forEach(member -> member.asProcess().useRelease(Path.of(home)));
            }
            Member leader = ensemble.member(3);
            ensemble.allExcept(leader)
                    .forEach(other ->
                            ensemble.proxies().toQuorumPort(other, leader).delay(ONE_WAY));
            ensemble.startLedBy(3);
            try (StockClient writing = StockClient.connect(ensemble.member(1));
                    StockClient reading = StockClient.connect(ensemble.member(reader))) {
                for (int i = 0; i < WRITES; i++) {
                    writing.create("/warm-" + i);
                }
                Result result = run(writing, reading);
                System.out.println(flavor + " " + settings + ", reader at " + reader + ": " + result);
                return result;
            }
        }
    }

    private static Result run(StockClient writing, StockClient reading) throws Exception {
        long[] writeMillis = new long[WRITES];
        int slow = 0;
        int stale = 0;
        for (int i = 0; i < WRITES; i++) {
            long began = System.nanoTime();
            String path = writing.create("/znode-" + i);
            long written = System.nanoTime();
            assertThat(reading.zk().exists("/missing", false)).isNull();
            slow += System.nanoTime() - written > ONE_WAY.toNanos() / 2 ? 1 : 0;
            Thread.sleep(ONE_WAY);
            stale += reading.zk().exists(path, false) == null ? 1 : 0;
            writeMillis[i] = TimeUnit.NANOSECONDS.toMillis(written - began);
            Eventually.holds(path + " is visible", () -> reading.zk().exists(path, false) != null);
        }
        Arrays.sort(writeMillis);
        return new Result(writeMillis[WRITES / 2], slow, stale);
    }
}
