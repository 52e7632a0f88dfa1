package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.ensemble.Fault;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.EtcdGateway;
import io.quorate.benchmark.load.LoadFailure;
import io.quorate.benchmark.load.RetryingWriters;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// What the clients of two followers notice when their leader fails. Each round has one fault, after which the former
/// leader is killed and started again.
public record LeaderFault(Fault fault) implements Workload {
    public static final int CLIENTS = 8;
    public static final int IN_FLIGHT = 4;

    /// etcd drops a write that it has forwarded to a failed leader, and reports that only after 7 s. With the 5 s of
    /// `etcdctl`, the longest write would show this timeout and not the election.
    public static final Duration ETCD_WRITE_TIMEOUT = Duration.ofMillis(500);

    /// How long clients write if the leader stays: longer than `syncLimit`.
    private static final Duration MAX_OBSERVATION = Duration.ofSeconds(12);

    /// How long they go on under a new leader, so that a second election shows.
    private static final Duration AFTER_CHANGE = Duration.ofSeconds(1);

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int ATTEMPTS = 3;

    @Override
    public String description() {
        return "failover: the leader of 3 servers " + fault.event + ", " + CLIENTS + " clients at the followers with "
                + IN_FLIGHT + " writes in flight each";
    }

    @Override
    public boolean supports(ServerUnderTest candidate) {
        return !(candidate instanceof ServerUnderTest.Floor);
    }

    /// Includes one election. Servers that have just run another of these workloads need nothing more.
    @Override
    public void warmUp(Deployment deployment, Duration duration) throws IOException {
        if (fault == Fault.STOPPED || !deployment.isRunning(EnsembleSpec.ENSEMBLE)) {
            observe(deployment, Fault.KILLED, duration);
        }
    }

    /// @param duration how long the clients write before the fault
    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        RetryingWriters.Result result = observe(deployment, fault, duration);
        return new Outcome(
                Map.of(
                        Quantity.CUT_OFF, (double) result.cutOff(),
                        Quantity.FAILED_WRITES, (double) result.failed(),
                        Quantity.LONGEST_WRITE, result.longestNanos() / 1e6),
                result.errors());
    }

    private RetryingWriters.Result observe(Deployment deployment, Fault inflicted, Duration before) throws IOException {
        Ensemble ensemble = deployment.servers(EnsembleSpec.ENSEMBLE);
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Endpoint leader = ensemble.leader();
            Optional<RetryingWriters.Result> result =
                    tryOnce(deployment.candidate(), ensemble, leader, inflicted, before);
            if (result.isPresent()) {
                ensemble.repair(leader);
                return result.get();
            }
            System.err.println("  " + deployment.candidate().name() + " changed its leader before the fault");
        }
        throw new LoadFailure("the leader changed " + ATTEMPTS + " times without a fault");
    }

    /// Empty if the leader changed before the fault, so that the clients were not at the followers.
    static Optional<RetryingWriters.Result> tryOnce(
            ServerUnderTest candidate, Ensemble ensemble, Endpoint leader, Fault inflicted, Duration before)
            throws IOException {
        List<Endpoint> followers = ensemble.addresses().stream()
                .filter(server -> !server.equals(leader))
                .toList();
        try (var gateway = new EtcdGateway();
                RetryingWriters writers = candidate instanceof ServerUnderTest.Etcd
                        ? RetryingWriters.ofEtcd(gateway, followers, CLIENTS, IN_FLIGHT, ETCD_WRITE_TIMEOUT)
                        : RetryingWriters.ofZooKeeper(followers, CLIENTS, IN_FLIGHT)) {
            LockSupport.parkNanos(before.toNanos());
            if (!ensemble.leader().equals(leader)) {
                return Optional.empty();
            }
            writers.beginMeasurement();
            ensemble.inflict(inflicted, leader);
            long deadline = System.nanoTime() + MAX_OBSERVATION.toNanos();
            while (!writers.hasSeenNewLeader() && System.nanoTime() - deadline < 0) {
                LockSupport.parkNanos(POLL_NANOS);
            }
            if (writers.hasSeenNewLeader()) {
                LockSupport.parkNanos(AFTER_CHANGE.toNanos());
            }
            return Optional.of(writers.finish());
        }
    }
}
