package io.quorate.benchmark.workload;

import com.sun.management.UnixOperatingSystemMXBean;
import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.load.Generator;
import io.quorate.benchmark.load.Load;
import io.quorate.benchmark.load.LoadStats;
import io.quorate.benchmark.load.Repeated;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Many idle sessions that ping three times per timeout of 10 s, as real clients do.
final class Pings implements Workload {
    private static final int WANTED = 100_000;

    /// The file descriptors that the generator and the server need besides the connections.
    private static final int OTHER_FILES = 1_000;

    private static final Load.Timeouts TIMEOUTS = new Load.Timeouts(10_000, 15_000);
    private static final double PINGS_PER_SECOND = 0.3;

    private static final Repeated.Exchange PING = new Repeated.Exchange(new Request.Bare(OpCode.PING), new byte[0], 0);

    private final int sessions = maxSessions();

    /// Limited by the file descriptors of one process.
    private static int maxSessions() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? (int) Math.min(WANTED, unix.getMaxFileDescriptorCount() - OTHER_FILES)
                : OTHER_FILES;
    }

    @Override
    public String name() {
        return "pings";
    }

    @Override
    public String description() {
        return String.format(
                "%,d sessions with a timeout of 10 s that only ping, %s", sessions, EnsembleSpec.STANDALONE);
    }

    /// The goal applies only to the full number of sessions.
    @Override
    public Map<Quantity, Goal> goals() {
        return sessions == WANTED ? Map.of(Quantity.CORE, Goal.absolute(100)) : Map.of();
    }

    @Override
    public int maxRounds() {
        return 1;
    }

    @Override
    public void warmUp(Deployment deployment, Duration duration) throws IOException {
        deployment.servers(EnsembleSpec.STANDALONE);
    }

    /// Runs twice; the first run warms up the server.
    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Ensemble server = deployment.servers(EnsembleSpec.STANDALONE);
        try (Generator clients =
                Generator.connect(List.of(server.leader()), sessions, deployment.generatorThreads(), TIMEOUTS)) {
            List<Repeated> pings = Stream.generate(() -> new Repeated(List.of(PING)))
                    .limit(sessions)
                    .toList();
            clients.run(pings, 1, PINGS_PER_SECOND * sessions, TIMEOUTS.sessionMillis() * 1_000_000L);
            long before = server.cpuNanos();
            LoadStats stats = clients.run(pings, 1, PINGS_PER_SECOND * sessions, TIMEOUTS.sessionMillis() * 1_000_000L);
            double share = (double) (server.cpuNanos() - before) / stats.elapsedNanos();
            clients.closeSessions();
            return new Outcome(
                    Map.of(Quantity.CORE, 100 * share, Quantity.P99, stats.percentileNanos(99) / 1e6), stats.errors());
        }
    }
}
