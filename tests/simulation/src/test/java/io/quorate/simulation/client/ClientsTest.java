package io.quorate.simulation.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.simulation.CheckedWorld;
import io.quorate.simulation.NotQuick;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.world.EnsembleSettings;
import io.quorate.simulation.world.RandomStreams;
import java.util.Locale;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/// Many simulated clients use a standalone server in virtual time, and all replies are checked.
@NotQuick
final class ClientsTest {
    private static final int CLIENTS = 12;
    private static final long SECOND = 1_000_000_000L;

    @Test
    void clientsCoverAllOperations() {
        CheckedWorld checked = run(2, 300);
        Counters counters = checked.world().counters();

        assertThat(checked.checkedReplies()).isGreaterThan(5_000);
        assertThat(checked.world().machine(new ServerId(1)).tree().znodeCount()).isLessThan(200);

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

    /// Connections break occasionally.
    private static CheckedWorld run(long seed, int seconds) {
        EnsembleSettings.Builder settings = new EnsembleSettings.Builder();
        settings.servers = 1;
        settings.tickMillis = 200;
        settings.latencyMicros = 5000;
        settings.extensions = true;
        RandomStreams randomStreams = new RandomStreams(seed);
        CheckedWorld checked = new CheckedWorld(settings.build(), randomStreams);
        Clients clients = new Clients(CLIENTS, checked.environment(), randomStreams);
        checked.faults().startAll();
        clients.start();
        RandomGenerator random = randomStreams.stream("operations");
        for (long nanos = 0; nanos < seconds * SECOND; nanos += SECOND / 50) {
            checked.world().runUntil(nanos);
            clients.operate(1 + random.nextInt(CLIENTS), random.nextLong());
            if (random.nextInt(300) == 0) {
                checked.faults().breakClients(1);
            }
        }
        checked.endFaultsAndRecover(clients);
        return checked;
    }
}
