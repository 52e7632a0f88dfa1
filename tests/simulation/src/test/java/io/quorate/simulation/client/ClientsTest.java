package io.quorate.simulation.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.OpCode;
import io.quorate.simulation.NotQuick;
import io.quorate.simulation.history.HistoryChecker;
import io.quorate.simulation.reference.Reference;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.world.RandomStreams;
import io.quorate.simulation.world.Scheduler;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/// Many simulated clients use one real replica in virtual time, and all replies are checked.
@NotQuick
final class ClientsTest {
    private static final int CLIENTS = 12;
    private static final long SECOND = 1_000_000_000L;

    private final Scheduler scheduler = new Scheduler();
    private final Counters counters = new Counters();
    private final Reference reference = new Reference();
    private final HistoryChecker historyChecker = HistoryChecker.live(reference);

    @Test
    void aHealthyServersRepliesPass() {
        run(1, 120);

        assertThat(historyChecker.replies()).isGreaterThan(5_000);
        assertThat(historyChecker.notifications()).isGreaterThan(1_000);
        assertThat(reference.at(reference.last()).paths()).hasSizeLessThan(200);
    }

    @Test
    void clientsCoverAllOperations() {
        run(2, 500);

        for (OpCode op : OpCode.values()) {
            boolean never = Set.of(OpCode.PING, OpCode.AUTH, OpCode.SASL, OpCode.RECONFIG)
                    .contains(op);
            if (op.kind() != OpCode.Kind.INTERNAL && !never) {
                assertThat(counters.get("operation: " + op.name().toLowerCase(Locale.ROOT) + " ok"))
                        .as(op.name())
                        .isPositive();
            }
        }
        assertThat(counters.counts())
                .containsKeys(
                        "client sessions expired",
                        "client sessions resumed",
                        "client sessions moved",
                        "operation without a reply: create",
                        "client multis that succeeded",
                        "client multis with an error",
                        "operation: malformed marshalling_error",
                        "operation: unknown unimplemented",
                        "operation: get_data no_auth",
                        "operation: remove_recursive not_empty",
                        "client events CREATED",
                        "client events DELETED",
                        "client events DATA_CHANGED",
                        "client events CHILDREN_CHANGED",
                        "client events caught up DATA_CHANGED");
    }

    @Test
    void theSameSeedGivesTheSameCounters() {
        run(3, 20);
        ClientsTest again = new ClientsTest();
        again.run(3, 20);

        assertThat(again.counters.counts()).isEqualTo(counters.counts());
    }

    private void run(long seed, int seconds) {
        RandomStreams randomStreams = new RandomStreams(seed);
        StandaloneServer server = new StandaloneServer(scheduler, randomStreams.stream("server"), txn -> {
            reference.commit(txn.header(), txn.txn());
            historyChecker.committed(txn.header(), txn.txn());
        });
        ClientEnvironment world = new ClientEnvironment(
                server,
                scheduler,
                List.of(StandaloneServer.ID),
                StandaloneServer.TICK_MILLIS,
                true,
                historyChecker,
                counters);
        Clients clients = new Clients(CLIENTS, world, randomStreams);
        clients.start();
        RandomGenerator random = randomStreams.stream("operations");
        while (scheduler.nowNanos() < seconds * SECOND) {
            scheduler.runUntil(scheduler.nowNanos() + 20_000_000);
            clients.operate(1 + random.nextInt(CLIENTS), random.nextLong());
        }
    }
}
