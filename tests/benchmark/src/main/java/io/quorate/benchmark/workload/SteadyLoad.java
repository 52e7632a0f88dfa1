package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.ensemble.ThreadTimes;
import io.quorate.benchmark.ensemble.Usage;
import io.quorate.benchmark.load.Generator;
import io.quorate.benchmark.load.Load;
import io.quorate.benchmark.load.LoadStats;
import io.quorate.benchmark.load.RequestSource;
import io.quorate.benchmark.load.Script;
import io.quorate.benchmark.load.Znodes;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Clients that send the same traffic continuously. A measurement creates the znodes, runs the traffic and deletes
/// the znodes; only the traffic is measured.
record SteadyLoad(Traffic traffic, ClientLayout layout, Map<Quantity, Goal> goals) implements Workload {
    /// The fastest requests met no pause of a JVM, disk or CPU, so they show the cost of the protocol.
    private static final double UNDISTURBED_PERCENT = 10;

    private static final int SETUP_CLIENTS = 10;
    private static final int SETUP_IN_FLIGHT = 20;

    /// The minimum for a warm-up: one request at a time does not warm up a JVM.
    private static final int WARM_UP_IN_FLIGHT = 100;

    private static final int WARM_UP_CLIENTS = 10;

    /// Newly started servers are warmed up this many times longer, because their JIT compilers are still busy.
    private static final int FIRST_WARM_UP = 4;

    /// Clients reconnect at this interval during a warm-up. A JVM that sees only one kind of request compiles for
    /// that kind, and deoptimizes when a session is opened or closed.
    private static final Duration WARM_UP_SLICE = Duration.ofSeconds(2);

    @Override
    public String name() {
        return layout.spec().prefix() + traffic.name() + "-" + layout.suffix();
    }

    @Override
    public String description() {
        return traffic.name() + ", " + layout.text();
    }

    @Override
    public boolean supports(ServerUnderTest candidate) {
        if (measuresThreads()) {
            return candidate instanceof ServerUnderTest.Quorate;
        }
        return !(candidate instanceof ServerUnderTest.Floor) || !(layout.spec().isFarApart() || traffic.needsTree());
    }

    @Override
    public boolean supportsEtcd() {
        return !measuresThreads() && new EtcdSteadyLoad(traffic, layout).isPossible();
    }

    private boolean measuresThreads() {
        return layout.spec().processors() > 0;
    }

    @Override
    public void warmUp(Deployment deployment, Duration duration) throws IOException {
        int clients = Math.max(layout.clients(), WARM_UP_CLIENTS);
        int inFlight = Math.max(layout.inFlight(), WARM_UP_IN_FLIGHT / clients);
        var warmUpLayout =
                new ClientLayout(layout.spec(), clients, Math.min(inFlight, traffic.maxInFlight()), layout.placement());
        var steady = new SteadyLoad(traffic, warmUpLayout, goals);
        int times = deployment.isRunning(layout.spec()) ? 1 : FIRST_WARM_UP;
        // Starting the servers and filling a large tree do not count as warm-up time.
        deployment.servers(layout.spec());
        // etcd has no JIT compiler, but its load generator does.
        boolean brief = deployment.candidate() instanceof ServerUnderTest.Etcd;
        long nanos = times * (brief ? Math.min(duration.toNanos(), WARM_UP_SLICE.toNanos()) : duration.toNanos());
        long end = System.nanoTime() + nanos;
        for (long left = nanos; left > 0; left = end - System.nanoTime()) {
            steady.measure(deployment, Duration.ofNanos(Math.min(left, WARM_UP_SLICE.toNanos())));
        }
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        return deployment.candidate() instanceof ServerUnderTest.Etcd
                ? new EtcdSteadyLoad(traffic, layout).measure(deployment, duration)
                : measure(deployment, duration, 0);
    }

    /// @param perSecond as for {@link Load#run}
    Outcome measure(Deployment deployment, Duration duration, double perSecond) throws IOException {
        Ensemble ensemble = deployment.servers(layout.spec());
        String prefix = "/benchmark-" + deployment.newNumber() + "-";
        prepare(ensemble, "setting up", client -> setUp(prefix + client));
        List<RequestSource> works = each(client -> traffic.work(new Traffic.Place(prefix, client, layout.clients())));
        Outcome outcome;
        try (Generator clients =
                Generator.connect(layout.servers(ensemble), layout.clients(), deployment.generatorThreads())) {
            // A follower may not have applied the creates yet.
            clients.run(each(_ -> Script.of(new Request.PathOnly(OpCode.SYNC, "/"))), 1, Load.UNTIL_EXHAUSTED);
            Usage before = ensemble.usage();
            LoadStats stats = clients.run(works, layout.inFlight(), perSecond, duration.toNanos());
            outcome = withRoundTrips(
                    outcome(stats, ensemble.usage().minus(before)), stats.percentileNanos(UNDISTURBED_PERCENT));
            clients.closeSessions();
        }
        if (outcome.errors().isEmpty()) {
            // This is also a check: a parent can be deleted only if it has no unexpected children.
            prepare(ensemble, "cleaning up", client -> cleanUp(prefix + client, works.get(client)));
        }
        return outcome;
    }

    /// A few clients at the leader do the set-up and clean-up for all: thousands would slow each other down.
    private void prepare(Ensemble ensemble, String what, IntFunction<Stream<Request>> ofClient) throws IOException {
        int setupClients = Math.min(layout.clients(), SETUP_CLIENTS);
        try (Generator few = Generator.connect(List.of(ensemble.leader()), setupClients, 1)) {
            List<Script> scripts = IntStream.range(0, setupClients)
                    .mapToObj(first -> IntStream.iterate(
                                    first, client -> client < layout.clients(), client -> client + setupClients)
                            .boxed()
                            .flatMap(ofClient::apply))
                    .map(requests -> new Script(requests.iterator()))
                    .toList();
            few.run(scripts, SETUP_IN_FLIGHT, Load.UNTIL_EXHAUSTED).requireNoErrors(name() + ": errors while " + what);
            few.closeSessions();
        }
    }

    private <T> List<T> each(IntFunction<T> ofClient) {
        return IntStream.range(0, layout.clients()).mapToObj(ofClient).toList();
    }

    private Stream<Request> setUp(String parent) {
        return Stream.concat(Stream.of(parent), traffic.znodes(parent).stream()).map(Znodes::create);
    }

    private Stream<Request> cleanUp(String parent, RequestSource work) {
        return Stream.of(
                        traffic.undo(work),
                        Znodes.deleteAll(traffic.znodes(parent)),
                        Stream.<Request>of(new Request.Delete(parent, -1)))
                .flatMap(requests -> requests);
    }

    /// Round trips are meaningful only with one request in flight.
    private Outcome withRoundTrips(Outcome outcome, long undisturbedNanos) {
        if (!layout.spec().isFarApart() || layout.inFlight() > 1) {
            return outcome;
        }
        var figures = new EnumMap<Quantity, Double>(outcome.figures());
        int millis = layout.spec().distance().roundTripMillis();
        figures.put(Quantity.ROUND_TRIPS, undisturbedNanos / 1e6 / millis);
        return new Outcome(figures, outcome.errors());
    }

    /// Combines the clients' and the servers' counters for the same interval.
    static Outcome outcome(LoadStats stats, Usage used) {
        double operations = Math.max(1, stats.operations());
        var figures = new EnumMap<Quantity, Double>(Quantity.class);
        figures.put(Quantity.OPERATIONS, stats.operations() * 1e9 / stats.elapsedNanos());
        figures.put(Quantity.SERVER_CPU, used.cpuNanos() / 1e3 / operations);
        ThreadTimes threads = used.leader();
        if (threads.replicaNanos() > 0) {
            figures.put(Quantity.REPLICA_CPU, threads.replicaNanos() / 1e3 / operations);
            figures.put(Quantity.CLIENT_LOOPS_CPU, threads.clientLoopsNanos() / 1e3 / operations);
            figures.put(Quantity.OTHER_THREADS_CPU, threads.otherNanos() / 1e3 / operations);
        }
        figures.put(Quantity.ALLOCATED, used.allocatedBytes() / operations);
        figures.put(Quantity.WRITTEN, used.writtenBytes() / operations);
        figures.put(Quantity.FLUSHES, used.flushes() / operations);
        figures.put(Quantity.GENERATOR_CPU, stats.cpuNanos() / 1e3 / operations);
        figures.put(Quantity.P50, stats.percentileNanos(50) / 1e6);
        figures.put(Quantity.P99, stats.percentileNanos(99) / 1e6);
        figures.put(Quantity.P999, stats.percentileNanos(99.9) / 1e6);
        figures.put(Quantity.MAX, stats.maxNanos() / 1e6);
        return new Outcome(figures, stats.errors());
    }
}
