package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Candidate;
import io.quorate.benchmark.ensemble.Children;
import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleFailure;
import io.quorate.benchmark.ensemble.Stage;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.Generator;
import io.quorate.benchmark.load.LargeTree;
import io.quorate.benchmark.load.Load;
import io.quorate.benchmark.load.LoadFailure;
import io.quorate.benchmark.load.Tally;
import io.quorate.benchmark.load.Work;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// The running servers of one implementation. There is at most one ensemble at a time.
public final class Site {
    private static final int FILLING_CLIENTS = 20;
    private static final int FILLING_IN_FLIGHT = 50;

    private final Candidate candidate;
    private final Children children;
    private final int generatorThreads;

    private @Nullable Ensemble running;
    private @Nullable Stage stage;
    private String version = "";
    private int numbers;

    public Site(Candidate candidate, Children children, int generatorThreads) {
        this.candidate = candidate;
        this.children = children;
        this.generatorThreads = generatorThreads;
    }

    public Candidate candidate() {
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
    boolean runs(Stage wanted) {
        return running != null && wanted.equals(stage);
    }

    /// Returns the running servers, with their data, if they match the specification. Otherwise starts new ones.
    Ensemble servers(Stage wanted) throws IOException, EnsembleFailure, LoadFailure {
        Ensemble found = running;
        if (found != null && wanted.equals(stage)) {
            return found;
        }
        end();
        Ensemble started = Ensemble.start(candidate, wanted, children);
        running = started;
        version = started.version();
        if (wanted.znodes() > 0) {
            fill(started.leader(), wanted.znodes());
            started.awaitRest();
        }
        stage = wanted;
        return started;
    }

    /// Creates a {@link LargeTree}.
    static void fill(Endpoint leader, int znodes) throws IOException, LoadFailure {
        try (Generator first = Generator.connect(List.of(leader), 1, 1)) {
            expectNoError(first.run(List.of(LargeTree.parents(znodes)), FILLING_IN_FLIGHT, Load.UNTIL_EXHAUSTED));
            first.leave();
        }
        try (Generator clients = Generator.connect(List.of(leader), FILLING_CLIENTS, 1)) {
            List<Work> works = IntStream.range(0, FILLING_CLIENTS)
                    .mapToObj(client -> LargeTree.fill(share(client, znodes), share(client + 1, znodes)))
                    .toList();
            expectNoError(clients.run(works, FILLING_IN_FLIGHT, Load.UNTIL_EXHAUSTED));
            clients.leave();
        }
    }

    private static void expectNoError(Tally tally) throws LoadFailure {
        if (tally.errorCount() > 0) {
            throw new LoadFailure("errors while filling the tree: " + tally.errors());
        }
    }

    private static int share(int client, int znodes) {
        return (int) ((long) client * znodes / FILLING_CLIENTS);
    }

    /// Replaces the running servers with new ones, which the caller must start.
    Ensemble prepare(Stage wanted) throws IOException {
        end();
        Ensemble prepared = Ensemble.prepare(candidate, wanted, children);
        running = prepared;
        return prepared;
    }

    /// The path for a new file on the servers' disk. The file is removed at the end of the run.
    Path newFile() {
        return children.newDirectory("file");
    }

    /// Waits until the running servers, if any, are idle.
    public void awaitRest() throws IOException, EnsembleFailure {
        if (running != null) {
            running.awaitRest();
        }
    }

    /// Kills the running servers, if any, and removes their data.
    public void end() {
        if (running != null) {
            running.discard();
        }
        running = null;
        stage = null;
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
