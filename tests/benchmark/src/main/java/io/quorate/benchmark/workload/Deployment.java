package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.ensemble.ServerProcesses;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.Generator;
import io.quorate.benchmark.load.LargeTree;
import io.quorate.benchmark.load.Load;
import io.quorate.benchmark.load.RequestSource;
import io.quorate.benchmark.recipes.Library;
import io.quorate.benchmark.recipes.ScenarioProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The running servers of one implementation. There is at most one ensemble at a time.
public final class Deployment {
    private static final int FILLING_CLIENTS = 20;
    private static final int FILLING_IN_FLIGHT = 50;

    private final ServerUnderTest candidate;
    private final ServerProcesses processes;
    private final int generatorThreads;

    private @Nullable Ensemble running;
    private @Nullable EnsembleSpec spec;
    private @Nullable ScenarioProcess clients;
    private String version = "";
    private int numbers;

    public Deployment(ServerUnderTest candidate, ServerProcesses processes, int generatorThreads) {
        this.candidate = candidate;
        this.processes = processes;
        this.generatorThreads = generatorThreads;
    }

    public ServerUnderTest candidate() {
        return candidate;
    }

    /// The version that the servers report; empty until one has served.
    public String version() {
        return version;
    }

    ServerProcesses processes() {
        return processes;
    }

    int generatorThreads() {
        return generatorThreads;
    }

    /// Whether servers with this specification are running.
    boolean isRunning(EnsembleSpec wanted) {
        return running != null && wanted.equals(spec);
    }

    /// Returns the running servers, with their data, if they match the specification. Otherwise starts new ones.
    Ensemble servers(EnsembleSpec wanted) throws IOException {
        Ensemble found = running;
        if (found != null && wanted.equals(spec)) {
            return found;
        }
        discard();
        Ensemble started = Ensemble.start(candidate, wanted, processes);
        running = started;
        version = started.version();
        if (wanted.znodes() > 0) {
            fill(started.leader(), wanted.znodes());
            started.awaitIdle();
        }
        spec = wanted;
        return started;
    }

    /// Creates a {@link LargeTree}.
    static void fill(Endpoint leader, int znodes) throws IOException {
        try (Generator first = Generator.connect(List.of(leader), 1, 1)) {
            first.run(List.of(LargeTree.parents(znodes)), FILLING_IN_FLIGHT, Load.UNTIL_EXHAUSTED)
                    .requireNoErrors("errors while filling the tree");
            first.closeSessions();
        }
        try (Generator clients = Generator.connect(List.of(leader), FILLING_CLIENTS, 1)) {
            List<RequestSource> works = IntStream.range(0, FILLING_CLIENTS)
                    .mapToObj(client -> LargeTree.fill(firstZnodeOf(client, znodes), firstZnodeOf(client + 1, znodes)))
                    .toList();
            clients.run(works, FILLING_IN_FLIGHT, Load.UNTIL_EXHAUSTED)
                    .requireNoErrors("errors while filling the tree");
            clients.closeSessions();
        }
    }

    private static int firstZnodeOf(int client, int znodes) {
        return (int) ((long) client * znodes / FILLING_CLIENTS);
    }

    /// Replaces the running servers with new ones, which the caller must start.
    Ensemble prepare(EnsembleSpec wanted) throws IOException {
        discard();
        Ensemble prepared = new Ensemble(candidate, wanted, processes);
        running = prepared;
        return prepared;
    }

    /// Replaces the running servers with new ones, and starts clients that stay connected until {@link #discard}.
    void startClients(EnsembleSpec wanted, Library library, List<String> scenario) throws IOException {
        discard();
        List<String> addresses = servers(wanted).followersFirst().stream()
                .map(server -> server.address().getHostString() + ":"
                        + server.address().getPort())
                .toList();
        clients = ScenarioProcess.start(library, addresses, scenario, processes.newPath("clients"));
    }

    ScenarioProcess clients() {
        return Objects.requireNonNull(clients, "no clients were started");
    }

    /// The path for a new file on the servers' disk. The file is removed at the end of the run.
    Path newFile() {
        return processes.newPath("file");
    }

    /// Waits until the running servers, if any, are idle.
    public void awaitIdle() throws IOException {
        if (running != null) {
            running.awaitIdle();
        }
    }

    /// Kills the running servers, if any, and their clients, and removes their data.
    public void discard() {
        if (clients != null) {
            clients.close();
        }
        clients = null;
        if (running != null) {
            running.discard();
        }
        running = null;
        spec = null;
    }

    /// The last lines of the servers' logs, for failure messages.
    public String logs() {
        return running == null ? "" : running.logs();
    }

    /// A unique number, for znode names.
    int newNumber() {
        return ++numbers;
    }
}
