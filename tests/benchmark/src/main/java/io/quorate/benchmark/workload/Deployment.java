package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.ensemble.ServerProcesses;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.load.LargeTree;
import io.quorate.benchmark.recipes.Library;
import io.quorate.benchmark.recipes.ScenarioProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The running servers of one implementation. There is at most one ensemble at a time.
public final class Deployment {

    private final ServerUnderTest candidate;
    private final ServerProcesses processes;
    private final int generatorThreads;

    private @Nullable Ensemble running;
    private @Nullable EnsembleSpec spec;
    private final List<ScenarioProcess> clients = new ArrayList<>();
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
            LargeTree.create(started.leader(), wanted.znodes());
            started.awaitIdle();
        }
        spec = wanted;
        return started;
    }

    /// Replaces the running servers with a standalone one, which the caller must start.
    Ensemble prepare(ServerUnderTest installation, List<String> jvmOptions) throws IOException {
        discard();
        Ensemble prepared = new Ensemble(installation, EnsembleSpec.STANDALONE, jvmOptions, processes);
        running = prepared;
        return prepared;
    }

    /// Replaces the running servers with new ones, and starts clients that stay connected until {@link #discard}.
    void startClients(EnsembleSpec wanted, Library library, List<String> scenario, int count) throws IOException {
        discard();
        while (clients.size() < count) {
            addClients(servers(wanted), library, scenario);
        }
    }

    /// Starts one more process of clients. Each process begins with another server.
    void addClients(Ensemble servers, Library library, List<String> scenario) throws IOException {
        List<String> addresses = servers.followersFirst().stream()
                .map(server -> server.address().getHostString() + ":"
                        + server.address().getPort())
                .collect(Collectors.toCollection(ArrayList::new));
        Collections.rotate(addresses, -clients.size());
        clients.add(ScenarioProcess.start(library, addresses, scenario, processes.newPath("clients")));
    }

    List<ScenarioProcess> clients() {
        return clients;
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
        clients.forEach(ScenarioProcess::close);
        clients.clear();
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
