package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Candidate;
import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleFailure;
import io.quorate.benchmark.ensemble.Usage;
import io.quorate.benchmark.load.Generator;
import io.quorate.benchmark.load.Load;
import io.quorate.benchmark.load.LoadFailure;
import io.quorate.benchmark.load.Script;
import io.quorate.benchmark.load.Tally;
import io.quorate.benchmark.load.Work;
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
record Steady(Traffic traffic, Shape shape, Map<Quantity, Goal> goals) implements Workload {
    /// The fastest requests met no pause of a JVM, disk or CPU, so they show the cost of the protocol.
    private static final double UNDISTURBED_PERCENT = 10;

    private static final int HANDS = 10;
    private static final int HANDS_IN_FLIGHT = 20;

    /// The minimum for a warm-up: one request at a time does not warm up a JVM.
    private static final int WARM_UP_IN_FLIGHT = 100;

    private static final int WARM_UP_CLIENTS = 10;

    /// Newly started servers are warmed up this many times longer, because their JIT compilers are still busy.
    private static final int FIRST_WARM_UP = 4;

    /// Clients reconnect at this interval during a warm-up. A JVM that sees only one kind of request compiles for
    /// that kind, and deoptimizes when a session is opened or closed.
    private static final Duration WARM_UP_PIECE = Duration.ofSeconds(2);

    @Override
    public String name() {
        return shape.stage().prefix() + traffic.name() + "-" + shape.suffix();
    }

    @Override
    public String about() {
        return traffic.name() + ", " + shape.text();
    }

    @Override
    public boolean suits(Candidate candidate) {
        return !(candidate instanceof Candidate.Floor) || !(shape.isSpread() || traffic.needsTree());
    }

    @Override
    public void warmUp(Site site, Duration duration) throws IOException, LoadFailure, EnsembleFailure, WorkloadFailure {
        int clients = Math.max(shape.clients(), WARM_UP_CLIENTS);
        int inFlight = Math.max(shape.inFlight(), WARM_UP_IN_FLIGHT / clients);
        var crowd = new Shape(shape.stage(), clients, Math.min(inFlight, traffic.mostInFlight()), shape.where());
        var steady = new Steady(traffic, crowd, goals);
        int times = site.runs(shape.stage()) ? 1 : FIRST_WARM_UP;
        // Starting the servers and filling a large tree do not count as warm-up time.
        site.servers(shape.stage());
        long end = System.nanoTime() + times * duration.toNanos();
        for (long left = times * duration.toNanos(); left > 0; left = end - System.nanoTime()) {
            steady.measure(site, Duration.ofNanos(Math.min(left, WARM_UP_PIECE.toNanos())));
        }
    }

    @Override
    public Outcome measure(Site site, Duration duration)
            throws IOException, LoadFailure, EnsembleFailure, WorkloadFailure {
        return measure(site, duration, 0);
    }

    /// @param perSecond as for {@link Load#run}
    Outcome measure(Site site, Duration duration, double perSecond)
            throws IOException, LoadFailure, EnsembleFailure, WorkloadFailure {
        Ensemble ensemble = site.servers(shape.stage());
        String prefix = "/benchmark-" + site.newNumber() + "-";
        prepare(ensemble, "setting up", client -> setUp(prefix + client));
        List<Work> works = each(client -> traffic.work(new Traffic.Place(prefix, client, shape.clients())));
        Outcome outcome;
        try (Generator clients = Generator.connect(shape.servers(ensemble), shape.clients(), site.generatorThreads())) {
            // A follower may not have applied the creates yet.
            clients.run(each(_ -> Script.of(new Request.PathOnly(OpCode.SYNC, "/"))), 1, Load.UNTIL_EXHAUSTED);
            Usage before = ensemble.usage();
            Tally tally = clients.run(works, shape.inFlight(), perSecond, duration.toNanos());
            outcome = withRoundTrips(
                    outcome(tally, ensemble.usage().minus(before)), tally.percentileNanos(UNDISTURBED_PERCENT));
            clients.leave();
        }
        if (outcome.errors().isEmpty()) {
            // This is also a check: a parent can be deleted only if it has no unexpected children.
            prepare(ensemble, "cleaning up", client -> clearAway(prefix + client, works.get(client)));
        }
        return outcome;
    }

    /// A few clients at the leader do the set-up and clean-up for all: thousands would slow each other down.
    private void prepare(Ensemble ensemble, String what, IntFunction<Stream<Request>> ofClient)
            throws IOException, LoadFailure, EnsembleFailure, WorkloadFailure {
        int hands = Math.min(shape.clients(), HANDS);
        try (Generator few = Generator.connect(List.of(ensemble.leader()), hands, 1)) {
            List<Script> scripts = IntStream.range(0, hands)
                    .mapToObj(hand -> IntStream.iterate(
                                    hand, client -> client < shape.clients(), client -> client + hands)
                            .boxed()
                            .flatMap(ofClient::apply))
                    .map(requests -> new Script(requests.iterator()))
                    .toList();
            Tally tally = few.run(scripts, HANDS_IN_FLIGHT, Load.UNTIL_EXHAUSTED);
            if (tally.errorCount() > 0) {
                throw new WorkloadFailure(name() + ": errors while " + what + ": " + tally.errors());
            }
            few.leave();
        }
    }

    private <T> List<T> each(IntFunction<T> ofClient) {
        return IntStream.range(0, shape.clients()).mapToObj(ofClient).toList();
    }

    private Stream<Request> setUp(String parent) {
        return Stream.concat(Stream.of(parent), traffic.znodes(parent).stream()).map(Znodes::create);
    }

    private Stream<Request> clearAway(String parent, Work work) {
        return Stream.of(
                        traffic.undo(work),
                        Znodes.deleteAll(traffic.znodes(parent)),
                        Stream.<Request>of(new Request.Delete(parent, -1)))
                .flatMap(requests -> requests);
    }

    /// Round trips are meaningful only with one request in flight.
    private Outcome withRoundTrips(Outcome outcome, long undisturbedNanos) {
        if (!shape.stage().isFarApart() || shape.inFlight() > 1) {
            return outcome;
        }
        var figures = new EnumMap<Quantity, Double>(outcome.figures());
        int millis = shape.stage().distance().roundTripMillis();
        figures.put(Quantity.ROUND_TRIPS, undisturbedNanos / 1e6 / millis);
        return new Outcome(figures, outcome.errors());
    }

    /// Combines the clients' and the servers' counters for the same interval.
    static Outcome outcome(Tally tally, Usage used) {
        double operations = Math.max(1, tally.operations());
        var figures = new EnumMap<Quantity, Double>(Quantity.class);
        figures.put(Quantity.OPERATIONS, tally.operations() * 1e9 / tally.elapsedNanos());
        figures.put(Quantity.SERVER_CPU, used.cpuNanos() / 1e3 / operations);
        figures.put(Quantity.ALLOCATED, used.allocatedBytes() / operations);
        figures.put(Quantity.WRITTEN, used.writtenBytes() / operations);
        figures.put(Quantity.FLUSHES, used.flushes() / operations);
        figures.put(Quantity.GENERATOR_CPU, tally.cpuNanos() / 1e3 / operations);
        figures.put(Quantity.P50, tally.percentileNanos(50) / 1e6);
        figures.put(Quantity.P99, tally.percentileNanos(99) / 1e6);
        figures.put(Quantity.P999, tally.percentileNanos(99.9) / 1e6);
        figures.put(Quantity.LONGEST, tally.maxNanos() / 1e6);
        return new Outcome(figures, tally.errors());
    }
}
