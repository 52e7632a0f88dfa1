package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.Installation;
import io.quorate.benchmark.ensemble.ServerUnderTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;

/// Starts a standalone server without data, and measures the time until its first reply. All servers have an AOT cache,
/// or none has.
public final class Start implements Workload {
    /// CPU time is read this long after the first reply, so that work that is left to other threads counts, too.
    private static final Duration SETTLING = Duration.ofSeconds(1);

    /// With this option a JVM exits if it cannot use its cache, and does not run without it.
    private static final String REQUIRE_CACHE = "-XX:AOTMode=on";

    private record Setup(ServerUnderTest installation, List<String> jvmOptions) {}

    private final boolean cached;
    private final Map<Deployment, Setup> setups = new HashMap<>();

    public Start(boolean cached) {
        this.cached = cached;
    }

    @Override
    public String description() {
        return "start of a server without data, " + (cached ? "with" : "without")
                + " an AOT cache, until it serves the first request; CPU time and memory a second later";
    }

    /// The floor's class path has directories, for which a JVM writes no cache.
    @Override
    public boolean supports(ServerUnderTest candidate) {
        return Workload.super.supports(candidate) || (!cached && candidate instanceof ServerUnderTest.Floor);
    }

    /// The first start loads the files into the page cache.
    @Override
    public void warmUp(Deployment deployment, Duration duration) throws IOException {
        deployment.discard();
        setups.put(deployment, setUp(deployment));
        measure(deployment, duration);
    }

    @Override
    public Outcome measure(Deployment deployment, Duration duration) throws IOException {
        Setup setup = Objects.requireNonNull(setups.get(deployment), "warm up first");
        Ensemble server = deployment.prepare(setup.installation(), setup.jvmOptions());
        long nanos = server.launchUntilFirstReply();
        LockSupport.parkNanos(SETTLING.toNanos());
        var figures = Map.of(
                Quantity.TIME, nanos / 1e6,
                Quantity.CPU, (server.cpuNanos() + server.scriptCpuNanos()) / 1e6,
                Quantity.RESIDENT, server.residentBytes() / 1e6);
        deployment.discard();
        return new Outcome(figures, Map.of());
    }

    /// Quorate has the cache of `quorate rehearse`. Another server gets a cache of exactly the start that is measured.
    private Setup setUp(Deployment deployment) throws IOException {
        ServerUnderTest candidate = deployment.candidate();
        if (candidate instanceof ServerUnderTest.Quorate ours) {
            Path home = Installation.withCaches(cached, ours.home(), deployment.newFile());
            var installation = new ServerUnderTest.Quorate(ours.name(), home, ours.settings());
            return new Setup(installation, cached ? List.of(REQUIRE_CACHE) : List.of());
        }
        if (!cached) {
            return new Setup(candidate, List.of());
        }
        Path cache = deployment.newFile().toAbsolutePath();
        Ensemble training = deployment.prepare(candidate, List.of("-XX:AOTCacheOutput=" + cache));
        training.launchUntilFirstReply();
        // The JVM writes its cache when it exits.
        training.stop();
        return new Setup(candidate, List.of("-XX:AOTCache=" + cache, REQUIRE_CACHE));
    }
}
