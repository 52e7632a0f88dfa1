package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.ensemble.Starter;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Starts a standalone server without data, and measures the time until its first reply. All servers have an AOT cache,
/// or none has.
final class Start implements Workload {
    /// CPU time is read this long after the first reply, so that work that is left to other threads counts, too.
    private static final Duration SETTLING = Duration.ofSeconds(1);

    private final boolean cached;
    private final Map<Deployment, Starter> starters = new HashMap<>();

    /// Without an AOT cache.
    Start() {
        this(false);
    }

    private Start(boolean cached) {
        this.cached = cached;
    }

    static Start withCache() {
        return new Start(true);
    }

    @Override
    public String name() {
        return cached ? "start-cached" : "start";
    }

    @Override
    public String description() {
        return "start of a server without data, " + (cached ? "with" : "without")
                + " an AOT cache, until it serves the first request; CPU time and memory a second later";
    }

    @Override
    public Map<Quantity, Goal> goals() {
        return Map.of(Quantity.CPU, Goal.ofApache(1));
    }

    /// The floor's class path has directories, for which a JVM writes no cache.
    @Override
    public boolean supports(ServerUnderTest candidate) {
        return !cached || !(candidate instanceof ServerUnderTest.Floor);
    }

    /// The first start loads the files into the page cache.
    @Override
    public void warmUp(Deployment deployment, Duration duration) throws IOException {
        starter(deployment).start(Duration.ZERO);
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Starter.Cost cost = starter(deployment).start(duration.compareTo(SETTLING) < 0 ? duration : SETTLING);
        return new Outcome(
                Map.of(
                        Quantity.TIME, cost.elapsed().toNanos() / 1e6,
                        Quantity.CPU, cost.cpu().toNanos() / 1e6,
                        Quantity.RESIDENT, cost.residentBytes() / 1e6),
                Map.of());
    }

    private Starter starter(Deployment deployment) throws IOException {
        deployment.discard();
        Starter starter = starters.get(deployment);
        if (starter == null) {
            starter = cached
                    ? Starter.withCache(deployment.candidate(), deployment.processes())
                    : Starter.withoutCache(deployment.candidate(), deployment.processes());
            starters.put(deployment, starter);
        }
        return starter;
    }

    @Override
    public void finish(Deployment deployment) {
        starters.remove(deployment);
    }
}
