package io.quorate.acceptance.storm;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.EnsembleProxies;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.load.Contenders;
import io.quorate.harness.Eventually;
import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.simulation.client.ClientEnvironment;
import io.quorate.simulation.client.Clients;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.world.RandomStreams;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/// All clients of a storm, connected through the proxies: the simulation's clients, which use every operation, and
/// Curator clients. All requests and replies are recorded.
final class StormClients implements AutoCloseable {
    private static final long BETWEEN_OPERATIONS_NANOS = TimeUnit.MILLISECONDS.toNanos(6);

    private static final Duration CURATOR_SESSION = Duration.ofSeconds(10);

    /// The number of txns that counts as progress.
    private static final int PROGRESS = 20;

    private final ClientHistory notes = new ClientHistory();
    private final RealTime time = new RealTime();
    private final SocketPorts ports;
    private final Clients clients;
    private final RandomGenerator choices;
    private final List<RecordingProxy> recorders = new ArrayList<>();
    private final Contenders contenders;
    private volatile boolean stopped;

    StormClients(Ensemble ensemble, int count, RandomStreams chance) throws Exception {
        EnsembleProxies proxies = ensemble.proxies();
        var proxyPorts = new TreeMap<ServerId, Integer>();
        for (Member member : ensemble.members()) {
            proxyPorts.put(new ServerId(member.id()), proxies.toClients(member).port());
        }
        ports = new SocketPorts(proxyPorts, time);
        clients = new Clients(
                count,
                new ClientEnvironment(
                        ports, time.timeline(), List.copyOf(proxyPorts.keySet()), 500, true, notes, new Counters()),
                chance);
        choices = chance.stream("what clients do");
        for (int i = 1; i <= 2; i++) {
            recorders.add(new RecordingProxy(count + i, proxyPorts, notes));
        }
        contenders = new Contenders(
                recorders.stream().map(RecordingProxy::connectString).toList(), CURATOR_SESSION);
        time.post(() -> {
            clients.start();
            operate();
        });
    }

    private void operate() {
        if (!stopped) {
            clients.operate(1 + choices.nextInt(clients.size()), choices.nextLong());
            time.timeline().after(BETWEEN_OPERATIONS_NANOS, this::operate);
        }
    }

    /// Blocks until clients have seen new writes.
    void awaitProgress() {
        Zxid before = notes.newest();
        Eventually.holds("clients see writes after " + before, () -> {
            throwIfFailed();
            Zxid now = notes.newest();
            return now.epoch() > before.epoch() || now.value() >= before.value() + PROGRESS;
        });
    }

    /// Waits for all replies, and verifies the writes of the Curator clients.
    void finish() throws Exception {
        stopped = true;
        contenders.pause();
        Eventually.holds("all requests have replies", () -> {
            throwIfFailed();
            return time.ask(clients::areIdle);
        });
        time.stop();
        contenders.verify();
    }

    private void throwIfFailed() {
        time.failIfFailed();
        recorders.forEach(RecordingProxy::failIfFailed);
        contenders.throwIfFailed();
    }

    ClientHistory notes() {
        return notes;
    }

    @Override
    public void close() {
        stopped = true;
        contenders.close();
        recorders.forEach(RecordingProxy::close);
        time.close();
        ports.close();
    }
}
