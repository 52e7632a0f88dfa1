package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.Fault;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.load.Crowd;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.LoadFailure;
import io.quorate.benchmark.load.RetryingWriters;
import io.quorate.benchmark.recipes.ScenarioProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// An ensemble that is large in one dimension goes through what every ensemble meets: load, monitoring, a backup, a
/// crash of the leader, a restart, and the loss of a disk.
public record Scale(Dimension dimension, int size) implements Workload {
    /// Long enough for several snapshots.
    private static final Duration MIN_LOAD = Duration.ofSeconds(15);

    /// The JIT compilers of all servers share the processors.
    private static final Duration WARM_UP_PER_SERVER = Duration.ofSeconds(6);

    private static final Duration BEFORE_FAULT = Duration.ofSeconds(1);

    @Override
    public String description() {
        return String.format("%,d %s", size, dimension.unit);
    }

    public int heapMegabytes() {
        return dimension.spec(size).heapMegabytes();
    }

    /// The clients have no keys for TLS.
    @Override
    public boolean supports(ServerUnderTest candidate) {
        return Workload.super.supports(candidate) && !candidate.hasTlsClients();
    }

    @Override
    public int maxRounds() {
        return 1;
    }

    /// The machine has memory for only one such ensemble, so the servers run only during their measurement.
    @Override
    public void warmUp(Deployment deployment, Duration duration) {
        deployment.discard();
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        var round = new Round(deployment, deployment.servers(dimension.spec(size)));
        long epoch = round.servers.epoch();
        round.time(Quantity.FILL, () -> dimension.fill(deployment, size));
        round.write(duration.compareTo(MIN_LOAD) > 0 ? duration : MIN_LOAD);
        round.doChores();
        round.put(Quantity.ELECTIONS, (double) (round.servers.epoch() - epoch));
        round.weigh();
        round.loseServers();
        deployment.discard();
        return new Outcome(round.figures, round.errors);
    }

    private interface Work {
        void run() throws IOException;
    }

    private final class Round {
        final Deployment deployment;
        final Ensemble servers;
        final Map<Quantity, Double> figures = new EnumMap<>(Quantity.class);
        final Map<String, Long> errors = new HashMap<>();

        Round(Deployment deployment, Ensemble servers) {
            this.deployment = deployment;
            this.servers = servers;
        }

        /// A round takes minutes, so each figure is shown at once.
        void put(Quantity quantity, double value) {
            figures.put(quantity, value);
            System.err.printf("    %,14.1f %s%n", value, quantity);
        }

        void time(Quantity quantity, Work work) throws IOException {
            long begin = System.nanoTime();
            work.run();
            put(quantity, (System.nanoTime() - begin) / 1e9);
        }

        void write(Duration duration) throws IOException {
            var load = new SteadyLoad(
                    Traffic.SET, new ClientLayout(dimension.spec(size), 30, 10, ClientLayout.Placement.SPREAD));
            load.warmUp(
                    deployment,
                    WARM_UP_PER_SERVER.multipliedBy(servers.addresses().size()));
            Outcome outcome = load.measure(deployment, duration);
            errors.putAll(outcome.errors());
            List.of(Quantity.OPERATIONS, Quantity.SERVER_CPU, Quantity.MAX)
                    .forEach(quantity -> put(quantity, outcome.figure(quantity)));
        }

        void doChores() throws IOException {
            try (var writers = RetryingWriters.ofZooKeeper(servers.followersFirst(), LeaderFault.CLIENTS, 1)) {
                writers.beginMeasurement();
                servers.doChores(servers.leader(), dimension.path);
                RetryingWriters.Result result = writers.finish();
                errors.putAll(result.errors());
                put(Quantity.LONGEST_WRITE_IN_CHORES, result.longestNanos() / 1e6);
            }
        }

        /// Counting the live heap pauses a server, so a follower is chosen.
        void weigh() throws IOException {
            put(
                    Quantity.RESIDENT,
                    servers.residentBytes() / 1e6 / servers.addresses().size());
            put(Quantity.LIVE_HEAP, servers.liveBytes(servers.followersFirst().getFirst()) / 1e6);
            awaitClients();
            servers.awaitIdle();
        }

        void loseServers() throws IOException {
            Endpoint leader = servers.leader();
            RetryingWriters.Result result = LeaderFault.tryOnce(
                            deployment.candidate(), servers, leader, Fault.KILLED, BEFORE_FAULT)
                    .orElseThrow(() -> new LoadFailure("the leader changed without a fault"));
            errors.putAll(result.errors());
            put(Quantity.LONGEST_WRITE, result.longestNanos() / 1e6);
            awaitClients();
            time(Quantity.RESTART, () -> servers.repair(leader));
            servers.awaitIdle();
            Endpoint follower = servers.followersFirst().getFirst();
            servers.wipe(follower);
            time(Quantity.JOIN, () -> servers.repair(follower));
            if (!deployment.clients().isEmpty()) {
                put(Quantity.LOST_SESSIONS, awaitClients());
            }
        }

        /// Returns how many sessions have been lost so far.
        private int awaitClients() throws IOException {
            int lostSessions = 0;
            for (ScenarioProcess process : deployment.clients()) {
                process.begin(Duration.ZERO);
                Crowd.Result result = process.result(Crowd.Result.class);
                errors.putAll(result.errors());
                lostSessions += result.lostSessions();
            }
            return lostSessions;
        }
    }
}
