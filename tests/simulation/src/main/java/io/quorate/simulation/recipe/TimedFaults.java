package io.quorate.simulation.recipe;

import io.quorate.protocol.client.Request;
import io.quorate.tree.Znode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/// Faults at random times. Half of those that hit a client hit the holder of a lease.
final class TimedFaults {
    private final Stage stage;
    private final Faults faults;
    private final Applications applications;
    private final RandomGenerator random;

    TimedFaults(Stage stage, Faults faults, Applications applications) {
        this.stage = stage;
        this.faults = faults;
        this.applications = applications;
        random = faults.random;
    }

    void schedule() {
        List<Fault> kinds = faults.kinds(Fault.SHORT_PAUSE, Fault.OUTAGE_OF_ALL_SERVERS);
        for (int i = kinds.isEmpty() ? 0 : 2 + random.nextInt(10); i > 0; i--) {
            Fault fault = Stage.pick(random, kinds);
            stage.at(random.nextLong(TimeUnit.SECONDS.toNanos(2), stage.calmAtNanos), () -> inject(fault));
        }
    }

    private void inject(Fault fault) {
        List<Application> running = applications.running();
        if (running.isEmpty()) {
            return;
        }
        List<RecipeClient> holders = applications.leases.holders();
        List<Application> holding =
                running.stream().filter(one -> holders.contains(one.client)).toList();
        Application victim = Stage.pick(random, holding.isEmpty() || random.nextBoolean() ? running : holding);
        RecipeClient client = victim.client;
        Wire wire = client.wire();
        int server = wire == null || random.nextInt(3) == 0 ? faults.leader() : wire.server;
        long untilNanos = faults.untilAnyTime();
        long millis = TimeUnit.NANOSECONDS.toMillis(untilNanos - stage.now());
        faults.record(fault, "(%s, server %d, %d ms)".formatted(client.process, server, millis));
        switch (fault) {
            case SHORT_PAUSE -> client.process.pauseUntil(faults.until(0, 0.9));
            case LONG_PAUSE -> client.process.pauseUntil(faults.until(0.9, 2.5));
            case CLIENT_CUT_FROM_ITS_SERVER -> client.cutFrom(wire == null ? server : wire.server, untilNanos);
            case CLIENT_CUT_FROM_ALL_SERVERS -> faults.cutFromAllBut(client, 0, untilNanos);
            case SILENT_CONNECTION -> Optional.ofNullable(wire).ifPresent(open -> Faults.silence(open, untilNanos));
            case BROKEN_CONNECTION -> Optional.ofNullable(wire).ifPresent(Wire::reset);
            case PROCESS_RESTART -> {
                client.kill();
                startLater(client.host);
            }
            case PROCESS_CLOSES ->
                client.process.schedule(0, () -> {
                    if (client.isOpen() && !stage.isCalm()) {
                        victim.close();
                        startLater(client.host);
                    }
                });
            case SECOND_PROCESS_WITH_THE_SAME_ID -> startTwin(client, untilNanos);
            case OPERATOR_DELETES_A_CONTENDER -> {
                Attempt lease = applications.leases.leaseOf(client);
                deleteChild(Locks.ALL, znode -> lease == null || znode.stat().czxid() == lease.czxid);
                // The holder goes on writing until it learns of the deletion.
                Optional.ofNullable(wire).ifPresent(open -> open.down.delayUntil(faults.until(0, 0.3)));
            }
            case OPERATOR_DELETES_A_REGISTRATION -> deleteChild(Registrations.SERVICES, _ -> true);
            case SERVER_PARTITION -> faults.isolate(server, untilNanos);
            case SERVER_PARTITION_WITH_A_CLIENT -> {
                faults.isolate(server, untilNanos);
                faults.cutFromAllBut(client, server, untilNanos);
            }
            case ONE_WAY_PARTITION -> {
                int other = 1 + (server + random.nextInt(2)) % Stage.SERVERS;
                boolean outward = random.nextBoolean();
                faults.servers.cut(outward ? server : other, outward ? other : server);
                stage.at(untilNanos, faults.servers::heal);
            }
            case SERVER_CRASH -> faults.crash(server, untilNanos);
            case SERVER_PAUSE -> faults.servers.freeze(server, millis);
            case LAGGING_SERVER -> faults.lag(server, faults.until(0.5, 3));
            case SLOW_FLUSHES -> {
                faults.slowAllDisks((int) (stage.timeouts(random, 0.02, 0.4) / stage.flushNanos));
                stage.at(faults.until(0.3, 2), () -> faults.servers.repairDisk(0));
            }
            case HANDOVER -> faults.servers.handOver(0, 0);
            case OUTAGE_OF_ALL_SERVERS -> {
                long outageEndNanos = faults.until(0.1, 2);
                for (int each = 1; each <= Stage.SERVERS; each++) {
                    faults.crash(each, outageEndNanos);
                }
            }
            default -> throw new IllegalStateException(fault + " waits for a request");
        }
    }

    private void startLater(int host) {
        stage.at(faults.until(0, random.nextBoolean() ? 0.1 : 1.5), () -> applications.start(host));
    }

    /// A supervisor takes a paused process for dead.
    private void startTwin(RecipeClient client, long untilNanos) {
        client.process.pauseUntil(untilNanos);
        applications.startTwin(client.host);
    }

    void deleteChild(List<String> parents, Predicate<Znode> isEligible) {
        List<String> paths = new ArrayList<>();
        for (String parent : parents) {
            for (Znode znode : stage.truth.children(parent)) {
                if (isEligible.test(znode)) {
                    paths.add(parent + "/" + znode.nameString());
                }
            }
        }
        if (!paths.isEmpty() && applications.operator.isConnected()) {
            applications.operator.send(new Request.Delete(Stage.pick(random, paths), -1), _ -> {});
        }
    }
}
