package io.quorate.benchmark.ensemble;

import io.quorate.benchmark.load.FirstReply;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;

/// Starts standalone servers without data, with or without an AOT cache, whatever the installation under test has.
public final class Starter {
    /// With this option a JVM exits if it cannot use its cache, and does not run without it.
    private static final String REQUIRE_CACHE = "-XX:AOTMode=on";

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final long POLL_MILLIS = 100;

    /// The columns of `/proc/PID/stat` after the command name, with the CPU time of children in hundredths of a second.
    private static final int CHILD_USER = 13;

    private static final int CHILD_SYSTEM = 14;
    private static final long MILLIS_PER_TICK = 10;

    private final ServerUnderTest candidate;
    private final List<String> options;
    private final ServerProcesses processes;

    /// @param elapsed from the launch until the first reply
    /// @param cpu of the server and of the programs that its start script has run
    public record Cost(Duration elapsed, Duration cpu, long residentBytes) {}

    private Starter(ServerUnderTest candidate, List<String> options, ServerProcesses processes) {
        this.candidate = candidate;
        this.options = options;
        this.processes = processes;
    }

    /// The servers have only the JDK's own archive of classes.
    public static Starter withoutCache(ServerUnderTest candidate, ServerProcesses processes) throws IOException {
        return new Starter(
                candidate instanceof ServerUnderTest.Quorate quorate ? uncachedCopy(quorate, processes) : candidate,
                List.of(),
                processes);
    }

    /// Quorate has the cache of `quorate rehearse`. Another server gets a cache of exactly the start that is measured.
    public static Starter withCache(ServerUnderTest candidate, ServerProcesses processes) throws IOException {
        if (candidate instanceof ServerUnderTest.Quorate quorate) {
            return new Starter(rehearsed(quorate, processes), List.of(REQUIRE_CACHE), processes);
        }
        Path cache = processes.newPath("cache").toAbsolutePath();
        new Starter(candidate, List.of("-XX:AOTCacheOutput=" + cache), processes).train();
        return new Starter(candidate, List.of("-XX:AOTCache=" + cache, REQUIRE_CACHE), processes);
    }

    private static ServerUnderTest.Quorate uncachedCopy(ServerUnderTest.Quorate quorate, ServerProcesses processes)
            throws IOException {
        Path home = Installation.withoutCaches(quorate.home(), processes.newPath("uncached"));
        return new ServerUnderTest.Quorate(quorate.name(), home, quorate.settings());
    }

    private static ServerUnderTest.Quorate rehearsed(ServerUnderTest.Quorate quorate, ServerProcesses processes)
            throws IOException {
        if (Files.exists(quorate.home().resolve("lib/quorate.aot"))) {
            return quorate;
        }
        ServerUnderTest.Quorate copy = uncachedCopy(quorate, processes);
        Installation.rehearse(copy.home());
        return copy;
    }

    /// @param settling the wait between the first reply and the measurement, so that background work counts
    public Cost start(Duration settling) throws IOException {
        var layout = new EnsembleLayout(candidate, EnsembleSpec.STANDALONE, processes);
        Server server = withOptions(layout.servers.getFirst());
        try {
            Duration elapsed = launch(server);
            LockSupport.parkNanos(settling.toNanos());
            List<ProcessHandle> process = List.of(server.process());
            Duration cpu = SystemCounters.cpuTime(process).plus(cpuOfChildren(server.process()));
            return new Cost(elapsed, cpu, SystemCounters.residentBytes(process));
        } finally {
            server.awaitExit(processes);
            layout.discard();
        }
    }

    /// The JVM writes its cache when it exits.
    private void train() throws IOException {
        var layout = new EnsembleLayout(candidate, EnsembleSpec.STANDALONE, processes);
        Server server = withOptions(layout.servers.getFirst());
        try {
            launch(server);
            server.stop();
            Eventually.yields(
                    candidate.name() + " has written its AOT cache",
                    TIMEOUT,
                    POLL_MILLIS,
                    () -> Optional.of(server)
                            .filter(stopped -> !stopped.process().isAlive()));
        } finally {
            server.awaitExit(processes);
            layout.discard();
        }
    }

    private Server withOptions(Server server) throws IOException {
        Command command = candidate.server(server.files, EnsembleSpec.STANDALONE.heapMegabytes(), options);
        return new Server(server.files, server.clientPort, server.clients, command, server.disk);
    }

    /// Returns the time until the first reply. Fails at once if the server exits.
    private Duration launch(Server server) throws IOException {
        long begin = System.nanoTime();
        server.start(processes);
        var replied = new FutureTask<>(() -> {
            FirstReply.toRead(List.of(server.clients));
            return Duration.ofNanos(System.nanoTime() - begin);
        });
        var _ = server.process().onExit().thenRun(() -> replied.cancel(true));
        Thread.ofPlatform().daemon().start(replied);
        try {
            return replied.get();
        } catch (CancellationException | ExecutionException _) {
            throw new EnsembleFailure(
                    candidate.name() + " has not started. The end of its log:\n" + server.lastLines());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new EnsembleFailure("interrupted");
        }
    }

    /// Zero on systems other than Linux.
    private static Duration cpuOfChildren(ProcessHandle process) throws IOException {
        Path file = Path.of("/proc", Long.toString(process.pid()), "stat");
        if (!Files.exists(file)) {
            return Duration.ZERO;
        }
        String line = Files.readString(file);
        String[] columns = line.substring(line.lastIndexOf(')') + 2).split(" ", -1);
        return Duration.ofMillis(
                MILLIS_PER_TICK * (Long.parseLong(columns[CHILD_USER]) + Long.parseLong(columns[CHILD_SYSTEM])));
    }
}
