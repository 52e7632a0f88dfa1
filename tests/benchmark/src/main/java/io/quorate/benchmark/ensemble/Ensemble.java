package io.quorate.benchmark.ensemble;

import io.quorate.benchmark.load.Endpoint;
import io.quorate.harness.Eventually;
import io.quorate.harness.FourLetterWord;
import io.quorate.harness.Srvr;
import io.quorate.model.Zxid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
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

    /// For a JVM that writes its AOT cache.
    private static final Duration EXIT_TIMEOUT = Duration.ofMinutes(5);

    /// Short, because a server may lose a request while it starts.
    private static final int FIRST_REPLY_TIMEOUT_MILLIS = 300;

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
    public Ensemble(
            ServerUnderTest candidate, EnsembleSpec spec, List<String> jvmOptions, ServerProcesses serverProcesses)
            throws IOException {
        this.candidate = candidate;
        this.spec = spec;
        this.serverProcesses = serverProcesses;
        layout = new EnsembleLayout(candidate, spec, jvmOptions, serverProcesses);
        servers = layout.servers;
    }

    /// Starts the processes and waits until they serve. Retries with other ports, because another program may take a
    /// port before its server binds it.
    public static Ensemble start(ServerUnderTest candidate, EnsembleSpec spec, ServerProcesses serverProcesses)
            throws IOException {
        return start(candidate, spec, List.of(), serverProcesses);
    }

    public static Ensemble start(
            ServerUnderTest candidate, EnsembleSpec spec, List<String> jvmOptions, ServerProcesses serverProcesses)
            throws IOException {
        for (int attempt = 1; ; attempt++) {
            var ensemble = new Ensemble(candidate, spec, jvmOptions, serverProcesses);
            ensemble.launch();
            try {
                ensemble.roles();
                return ensemble;
            } catch (IOException e) {
                String logs = ensemble.logs();
                ensemble.discard();
                if (attempt == START_ATTEMPTS) {
                    throw new IOException(e.getMessage() + logs, e);
                }
            }
        }
    }

    /// Starts each stopped server on its existing data. Does not wait.
    private void launch() throws IOException {
        for (Server server : servers) {
            if (!server.isRunning()) {
                server.start(serverProcesses);
            }
        }
    }

    /// Starts a standalone server, and returns the nanoseconds until its first reply.
    public long launchUntilFirstReply() throws IOException {
        long begin = System.nanoTime();
        launch();
        while (!servers.getFirst().clients.serves(FIRST_REPLY_TIMEOUT_MILLIS)) {
            long waited = System.nanoTime() - begin;
            if (exited().isPresent() || waited > SERVING_TIMEOUT.toNanos()) {
                throw new IOException(candidate.name() + " has not started");
            }
            // The pause grows, as ZooKeeper logs a stack trace for each connection while it loads its data.
            LockSupport.parkNanos(Math.max(TimeUnit.MILLISECONDS.toNanos(1), waited / 100));
        }
        return System.nanoTime() - begin;
    }

    /// Sends SIGTERM to a standalone server and waits for its exit.
    public void stop() {
        servers.getFirst().stop();
        Eventually.holds(candidate.name() + " exits", EXIT_TIMEOUT, () -> exited().isPresent());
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

    /// Lets one server fail, until {@link #repair}. Does not wait for the consequences.
    public void inflict(Fault fault, Endpoint victim) {
        Server server = at(victim);
        switch (fault) {
            case STOPPED -> server.stop();
            case KILLED -> server.kill();
            case FROZEN -> server.freeze();
        }
    }

    /// Kills a server and starts it again. Waits until all servers serve.
    public void repair(Endpoint victim) throws IOException {
        at(victim).kill();
        launch();
        roles();
    }

    /// Kills a server and removes its data, until {@link #repair}.
    public void wipe(Endpoint victim) throws IOException {
        Server server = at(victim);
        server.kill();
        server.awaitExit(serverProcesses);
        Path data = server.files.directory().resolve(EnsembleLayout.DATA);
        serverProcesses.discard(data);
        Files.writeString(Files.createDirectory(data).resolve("myid"), server.files.id() + "\n");
    }

    /// See {@link Chores#run}.
    public void doChores(Endpoint server, String path) throws IOException {
        Chores.run(candidate, at(server), spec.heapMegabytes(), path);
    }

    /// The epoch of a write. Waits until all servers serve.
    public long epoch() throws IOException {
        Endpoint leader = leader();
        // Opening a session is a write.
        boolean _ = leader.serves(Math.toIntExact(SERVING_TIMEOUT.toMillis()));
        String zxid = FourLetterWord.field(FourLetterWord.ask(at(leader).clientPort, "srvr"), "Zxid")
                .orElseThrow(() -> new IOException("the leader no longer serves"));
        return new Zxid(Long.decode(zxid)).epoch();
    }

    /// The `zoo.cfg` of a server.
    public Path config(Endpoint server) {
        return at(server).files.config();
    }

    private Server at(Endpoint endpoint) {
        return servers.get(addresses().indexOf(endpoint));
    }

    /// The version in the reply to `srvr`. Waits until all servers serve.
    public String version() throws IOException {
        return roles().getFirst().srvr().version();
    }

    /// The endpoints by server id, but with the leader last. Waits until all servers serve.
    public List<Endpoint> followersFirst() throws IOException {
        return roles().stream()
                .sorted(Comparator.comparing(Role::leads))
                .map(role -> role.server().clients)
                .toList();
    }

    /// The endpoint of the leader or the standalone server. Waits until all servers serve.
    public Endpoint leader() throws IOException {
        return followersFirst().getLast();
    }

    /// The endpoints of all servers, running or not.
    public List<Endpoint> addresses() {
        return servers.stream().map(server -> server.clients).toList();
    }

    private List<Role> roles() throws IOException {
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
            throw new IOException(timeout.getMessage(), timeout);
        }
        Server exited = exited().orElse(null);
        if (exited != null) {
            throw new IOException(candidate.name() + "'s server " + exited.files.id() + " has exited");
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
    public long cpuNanos() throws IOException {
        return SystemCounters.cpuTime(processes()).toNanos();
    }

    /// The CPU time of the programs that the start script of a standalone server has run.
    public long scriptCpuNanos() throws IOException {
        return SystemCounters.cpuTimeOfChildren(servers.getFirst().process()).toNanos();
    }

    /// The live heap of a server, after a full collection.
    public long liveBytes(Endpoint server) throws IOException {
        return at(server).jvmMonitor().liveBytes();
    }

    public long residentBytes() throws IOException {
        return SystemCounters.residentBytes(processes());
    }

    public long proportionalBytes() throws IOException {
        return SystemCounters.proportionalBytes(processes());
    }

    public List<ProcessHandle> processes() {
        return servers.stream().map(Server::process).toList();
    }
}
