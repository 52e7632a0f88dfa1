package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Counts what a quiet ensemble does. Each send, flush, save and timer wakes a thread of a real server, and waking is
/// most of its CPU time. Change a figure only with a reason, and give that in the commit.
final class WorkBudgetTest {
    private static final int SECONDS = 10;
    private static final GuardSettings HEALING = new GuardSettings(true, 0);

    /// Sums over three servers.
    ///
    /// @param sends the packets of one step to one peer count once, as they share a system call
    /// @param saves writes of the file `progress`
    private record Work(int packets, int sends, int notifications, int flushes, int saves, int timers) {}

    private final LockstepEnsemble ensemble = LockstepEnsemble.begun(3, HEALING);

    @ParameterizedTest
    @CsvSource({"3, 6, 6", "1, 7, 7"})
    void aLoneWriteAtTheLeaderAndAtAFollower(long server, int packets, int sends) {
        TestClient client = ensemble.open(server);
        writeFiveTimesPerSecond(client);

        assertThat(count(client::create)).isEqualTo(new Work(packets, sends, 0, 3, 0, 0));
    }

    @Test
    void aLoneRead() {
        TestClient client = ensemble.open(1);
        client.ping();
        ensemble.pass(10);

        assertThat(count(() -> client.exists("/"))).isEqualTo(new Work(0, 0, 0, 0, 0, 0));
    }

    @Test
    void tenIdleSeconds() {
        ensemble.pass(2000);

        assertThat(count(() -> ensemble.pass(1000 * SECONDS))).isEqualTo(new Work(240, 220, 0, 0, 0, 50));
    }

    @Test
    void tenSecondsWithFiftyWrites() {
        TestClient client = ensemble.open(1);
        writeFiveTimesPerSecond(client);

        assertThat(count(() -> writeFiveTimesPerSecond(client))).isEqualTo(new Work(870, 630, 12, 150, 154, 60));
    }

    private void writeFiveTimesPerSecond(TestClient client) {
        for (int i = 0; i < 5 * SECONDS; i++) {
            client.create();
            ensemble.pass(200);
        }
        assertThat(client.inFlight()).isZero();
    }

    private Work count(Runnable load) {
        List<Object> all = new ArrayList<>();
        Set<LinkId> linksOfStep = new HashSet<>();
        ensemble.onEvent = (server, event) -> {
            linksOfStep.clear();
            if (!(event instanceof Event.Tick) || server.wakeAtNanos() <= ensemble.nowNanos()) {
                all.add(event);
            }
        };
        ensemble.onEffect = (_, effect) -> {
            all.add(effect);
            if (effect instanceof Effect.SendToPeer send && linksOfStep.add(send.link())) {
                all.add(send.link());
            }
        };
        load.run();
        ensemble.settle();
        ToIntFunction<Class<?>> of =
                type -> (int) all.stream().filter(type::isInstance).count();
        return new Work(
                of.applyAsInt(Effect.SendToPeer.class),
                of.applyAsInt(LinkId.class),
                of.applyAsInt(Effect.SendNotification.class),
                of.applyAsInt(Event.LogFlushed.class),
                of.applyAsInt(Effect.Progressed.class),
                of.applyAsInt(Event.Tick.class));
    }
}
