package io.quorate.benchmark.ensemble;

import io.quorate.benchmark.load.Endpoint;
import io.quorate.harness.Eventually;
import io.quorate.harness.Mode;
import io.quorate.harness.Srvr;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/// The server processes of one implementation: a standalone server or an ensemble.
public final class Ensemble {
    private static final int START_ATTEMPTS = 3;
    private static final long POLL_MILLIS = 20;

    /// For loading a large tree and electing a leader on a busy machine.
    private static final Duration SERVING_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(2);

    /// The servers are idle if they write nothing and use at most a tenth of a CPU for this long.
    private static final long IDLE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final ServerUnderTest candidate;
    private final EnsembleSpec spec;
    private final ServerProcesses serverProcesses;
    private final EnsembleLayout layout;
    private final List<Server> servers;

    private record Role(Server server, Srvr srvr) {
        boolean leads() {
            return srvr.mode().leads();
        }
    }

    /// Configures new servers without starting them.
    public Ensemble(ServerUnderTest candidate, EnsembleSpec spec, ServerProcesses serverProcesses) throws IOException {
        this.candidate = candidate;
        this.spec = spec;
        this.serverProcesses = serverProcesses;
        layout = new EnsembleLayout(candidate, spec, serverProcesses);
        servers = layout.servers;
    }

    /// Starts the processes and waits until they serve. Retries with other ports, because another program may take a
    /// port before its server binds it.
    public static Ensemble start(ServerUnderTest candidate, EnsembleSpec spec, ServerProcesses serverProcesses)
            throws IOException {
        for (int attempt = 1; ; attempt++) {
            var ensemble = new Ensemble(candidate, spec, serverProcesses);
            ensemble.launch();
            try {
                ensemble.roles();
                return ensemble;
            } catch (EnsembleFailure e) {
                ensemble.discard();
                if (attempt == START_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /// Starts each stopped server on its existing data. Does not wait.
    public void launch() throws IOException {
        for (Server server : servers) {
            if (!server.isRunning()) {
                server.start(serverProcesses);
            }
        }
    }

    /// Kills all servers and waits for their exit. Their data stays.
    public void killAll() {
        servers.forEach(Server::kill);
        servers.forEach(server -> server.awaitExit(serverProcesses));
    }

    /// Kills all servers and removes their data.
    public void discard() {
        killAll();
        layout.discard();
    }

    /// Kills one server without waiting, and returns the endpoints of the running ones.
    public List<Endpoint> kill(Endpoint victim) {
        at(victim).kill();
        return servers.stream()
                .filter(Server::isRunning)
                .map(server -> server.clients)
                .toList();
    }

    /// Lets one server fail, until {@link #repair}. Does not wait for the consequences.
    public void inflict(Fault fault, Endpoint victim) throws IOException {
        Server server = at(victim);
        switch (fault) {
            case STOPPED -> server.stop();
            case KILLED -> server.kill();
            case FROZEN -> server.freeze();
            case PARTITIONED ->
                Objects.requireNonNull(layout.network, "the ensemble has no proxies")
                        .isolate(server.files.id());
            case DISK_HANGS -> {
                if (!spec.faultyDisks()) {
                    throw new IllegalStateException("the ensemble has no faulty disks");
                }
                server.disk.hang();
            }
        }
    }

    /// Kills a server, ends its fault, and starts it again. Waits until all servers serve.
    public void repair(Endpoint victim) throws IOException {
        Server server = at(victim);
        server.kill();
        server.awaitExit(serverProcesses);
        server.disk.resume();
        if (layout.network != null) {
            layout.network.heal();
        }
        launch();
        roles();
    }

    /// The bytes that the other servers have sent to this one so far; 0 unless they are far apart.
    public long bytesTo(Endpoint server) {
        return layout.network instanceof EmulatedWan wan
                ? wan.bytesTo(at(server).files.id())
                : 0;
    }

    private Server at(Endpoint endpoint) {
        return servers.get(addresses().indexOf(endpoint));
    }

    /// The version in the reply to `srvr`. Waits until all servers serve.
    public String version() throws EnsembleFailure {
        return roles().getFirst().srvr().version();
    }

    /// The endpoints by server id, but with the leader last. Waits until all servers serve.
    public List<Endpoint> followersFirst() throws EnsembleFailure {
        return roles().stream()
                .sorted(Comparator.comparing(Role::leads))
                .map(role -> role.server().clients)
                .toList();
    }

    /// The endpoint of the leader or the standalone server. Waits until all servers serve.
    public Endpoint leader() throws EnsembleFailure {
        return followersFirst().getLast();
    }

    /// The endpoints of all servers, running or not.
    public List<Endpoint> addresses() {
        return servers.stream().map(server -> server.clients).toList();
    }

    /// The endpoint of the first server in this mode. Waits until all servers serve.
    public Endpoint first(Mode mode) throws EnsembleFailure {
        return roles().stream()
                .filter(role -> role.srvr().mode() == mode)
                .map(role -> role.server().clients)
                .findFirst()
                .orElseThrow(() -> new EnsembleFailure(candidate.name() + " has no server in mode " + mode));
    }

    private List<Role> roles() throws EnsembleFailure {
        List<Role> roles;
        try {
            roles = Eventually.yields(candidate.name() + " serves", SERVING_TIMEOUT, POLL_MILLIS, () -> {
                List<Role> serving = servers.stream()
                        .flatMap(
                                server -> candidate.ask(server.clientPort).map(srvr -> new Role(server, srvr)).stream())
                        .toList();
                boolean ready = serving.size() == servers.size()
                        && serving.stream().filter(Role::leads).count() == 1;
                return ready || exited().isPresent() ? Optional.of(serving) : Optional.empty();
            });
        } catch (AssertionError timeout) {
            throw new EnsembleFailure(timeout.getMessage() + logs());
        }
        Server exited = exited().orElse(null);
        if (exited != null) {
            throw new EnsembleFailure(candidate.name() + "'s server " + exited.files.id()
                    + " has exited. The end of its log:\n" + exited.lastLines());
        }
        return roles;
    }

    private Optional<Server> exited() {
        return servers.stream().filter(server -> !server.process().isAlive()).findFirst();
    }

    /// The last lines of all servers' logs, for failure messages. Empty while the run is shutting down.
    public String logs() {
        return servers.stream()
                .filter(_ -> !serverProcesses.closed())
                .map(server -> "\n--- " + candidate.name() + ", server " + server.files.id() + ", last lines:\n"
                        + server.lastLines())
                .collect(Collectors.joining());
    }

    /// Waits until the servers are idle, for two minutes at most: a large snapshot or the JIT compiler can run long
    /// after the last reply. Then writes all dirty pages, so that they do not slow down the next measurement.
    public void awaitIdle() throws IOException {
        long deadline = System.nanoTime() + IDLE_TIMEOUT.toNanos();
        boolean idle = false;
        while (!idle && System.nanoTime() < deadline) {
            long written = SystemCounters.writtenBytes(processes());
            long cpuNanos = cpuNanos();
            LockSupport.parkNanos(IDLE_NANOS);
            idle = SystemCounters.writtenBytes(processes()) == written && cpuNanos() - cpuNanos <= IDLE_NANOS / 10;
        }
        new ProcessBuilder("sync").start().onExit().join();
    }

    /// The resources that the servers have used so far.
    public Usage usage() throws IOException {
        long allocated = 0;
        for (Server server : servers) {
            allocated += candidate instanceof ServerUnderTest.Etcd
                    ? 0
                    : server.jvmMonitor().allocatedBytes();
        }
        ThreadTimes leader = spec.processors() == 0
                ? ThreadTimes.NONE
                : ThreadTimes.of(at(leader()).process());
        return new Usage(
                cpuNanos(), allocated, SystemCounters.writtenBytes(processes()), SystemCounters.flushes(), leader);
    }

    /// The CPU time of all servers so far. Does not attach to their JVMs.
    public long cpuNanos() throws EnsembleFailure {
        return SystemCounters.cpuTime(processes()).toNanos();
    }

    /// The live heap of all servers, after a full collection of each.
    public long liveBytes() throws IOException {
        long live = 0;
        for (Server server : servers) {
            live += server.jvmMonitor().liveBytes();
        }
        return live;
    }

    public long residentBytes() throws IOException {
        return SystemCounters.residentBytes(processes());
    }

    public long proportionalBytes() throws IOException {
        return SystemCounters.proportionalBytes(processes());
    }

    private List<ProcessHandle> processes() {
        return servers.stream().map(Server::process).toList();
    }
}
