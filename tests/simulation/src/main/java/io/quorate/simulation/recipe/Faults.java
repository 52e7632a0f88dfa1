package io.quorate.simulation.recipe;

import io.quorate.simulation.world.FaultInjector;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/// The faults of the network, of processes and of servers. Each ends by itself, at the latest when the run turns calm.
final class Faults {
    private static final int MAX_SERVER_DRIFT_PPM = 5000;

    final RandomGenerator random;
    final FaultInjector servers;

    private final Stage stage;
    private final Set<Fault> kinds = EnumSet.noneOf(Fault.class);

    Faults(Stage stage) {
        this.stage = stage;
        random = stage.streams.stream("faults");
        servers = new FaultInjector(stage.world);
        int oneIn = stage.isTight ? 20 : Stage.pick(random, 3, 5, 10);
        for (Fault fault : Fault.values()) {
            if (random.nextInt(oneIn) == 0) {
                kinds.add(fault);
            }
        }
        if (stage.isTight) {
            kinds.addAll(
                    List.of(Fault.FOLLOWER_CUT_AFTER_A_REPLY, Fault.PAUSE_DURING_A_HANDSHAKE, Fault.BROKEN_CONNECTION));
        }
        for (int server = 1; server <= Stage.SERVERS; server++) {
            servers.driftClock(server, random.nextInt(-MAX_SERVER_DRIFT_PPM, MAX_SERVER_DRIFT_PPM));
        }
    }

    /// The kinds of this run between two constants, including these.
    List<Fault> kinds(Fault first, Fault last) {
        return EnumSet.range(first, last).stream().filter(kinds::contains).toList();
    }

    boolean has(Fault kind) {
        return kinds.contains(kind);
    }

    void record(Fault fault, Object target) {
        stage.counters.count(fault.text());
        stage.journal.note("FAULT", () -> fault + " " + target);
    }

    /// The end of a fault that begins now, with bounds in session timeouts.
    long until(double min, double max) {
        return Math.min(stage.calmAtNanos, stage.now() + stage.timeouts(random, min, max));
    }

    /// The end of a fault that sessions may or may not survive.
    long untilAnyTime() {
        return random.nextBoolean() ? until(0, 0.6) : until(0.6, 2);
    }

    int leader() {
        return (int) stage.world.leaderId().value();
    }

    void cutFromAllBut(RecipeClient client, int reachable, long untilNanos) {
        for (int server = 1; server <= Stage.SERVERS; server++) {
            if (server != reachable) {
                client.cutFrom(server, untilNanos);
            }
        }
    }

    void isolate(int server, long untilNanos) {
        servers.partition(List.of(server));
        stage.at(untilNanos, servers::heal);
    }

    void crash(int server, long untilNanos) {
        if (random.nextBoolean()) {
            servers.kill(server);
        } else {
            servers.powerOff(server);
        }
        stage.at(untilNanos, () -> servers.start(server));
    }

    /// A server applies only what is on its own disk.
    void lag(int server, long untilNanos) {
        servers.slowDisk(server, 20 + random.nextInt(200));
        stage.at(untilNanos, () -> servers.repairDisk(server));
    }

    /// @param times the factor for the duration of a flush
    void slowAllDisks(int times) {
        for (int server = 1; server <= Stage.SERVERS; server++) {
            servers.slowDisk(server, times);
        }
    }

    /// Neither side learns that the connection is gone.
    static void silence(Wire wire, long untilNanos) {
        wire.up.lose();
        wire.down.lose();
        wire.delayUntil(untilNanos);
        wire.resetAt(untilNanos);
    }
}
