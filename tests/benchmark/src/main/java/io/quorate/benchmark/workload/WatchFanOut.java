package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.Generator;
import io.quorate.benchmark.load.Load;
import io.quorate.benchmark.load.RequestSource;
import io.quorate.benchmark.load.Script;
import io.quorate.benchmark.load.Watching;
import io.quorate.benchmark.load.Znodes;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The time from a change of a znode until the last of many clients with a persistent watch has received the event.
record WatchFanOut(int watchers) implements Workload {
    private static final int PERSISTENT = 0;

    @Override
    public String name() {
        return "event-" + watchers;
    }

    @Override
    public String description() {
        return String.format(
                "one watch event to %,d clients, until the last one has received it; CPU time per client", watchers);
    }

    @Override
    public Map<Quantity, Goal> goals() {
        return Map.of(Quantity.TIME, Goal.ofApache(1 / 8.0), Quantity.SERVER_CPU, Goal.ofApache(1 / 10.0));
    }

    @Override
    public boolean supports(ServerUnderTest candidate) {
        return true;
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Ensemble server = deployment.servers(EnsembleSpec.STANDALONE);
        List<Endpoint> address = List.of(server.leader());
        String znode = "/event-" + deployment.newNumber();
        // The first client only writes.
        try (Generator clients = Generator.connect(address, 1 + watchers, deployment.generatorThreads())) {
            var watch = new Request.WatchSelection(OpCode.ADD_WATCH, znode, PERSISTENT);
            run(clients, Script.of(Znodes.create(znode)), Script::of);
            run(clients, Script.of(), () -> Script.of(watch));
            var times = new ArrayList<Long>();
            long cpuBefore = server.cpuNanos();
            for (long end = System.nanoTime() + duration.toNanos(); times.isEmpty() || System.nanoTime() - end < 0; ) {
                times.add(fire(clients, znode));
            }
            double cpuPerClient = (server.cpuNanos() - cpuBefore) / 1e3 / times.size() / watchers;
            clients.closeSessions();
            Collections.sort(times);
            return new Outcome(
                    Map.of(Quantity.TIME, times.get(times.size() / 2) / 1e6, Quantity.SERVER_CPU, cpuPerClient),
                    Map.of());
        }
    }

    /// @return the nanoseconds from sending the write until the last client has its event
    private long fire(Generator clients, String znode) throws IOException {
        var waiting = new ArrayList<Watching>();
        long[] sentAt = new long[1];
        Stream<Request> change = Stream.generate(() -> {
            sentAt[0] = System.nanoTime();
            return new Request.SetData(znode, new byte[0], -1);
        });
        run(clients, new Script(change.limit(1).iterator()), () -> {
            var one = new Watching();
            waiting.add(one);
            return one;
        });
        return waiting.stream().mapToLong(Watching::firedAt).max().orElseThrow() - sentAt[0];
    }

    private void run(Generator clients, RequestSource first, Supplier<RequestSource> others) throws IOException {
        List<RequestSource> works = Stream.concat(
                        Stream.of(first), Stream.generate(others).limit(watchers))
                .toList();
        clients.run(works, 1, Load.UNTIL_EXHAUSTED).requireNoErrors(name());
    }
}
