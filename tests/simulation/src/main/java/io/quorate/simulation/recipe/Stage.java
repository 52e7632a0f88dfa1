package io.quorate.simulation.recipe;

import io.quorate.replica.FailoverSettings;
import io.quorate.simulation.report.Counters;
import io.quorate.simulation.world.EnsembleSettings;
import io.quorate.simulation.world.RandomStreams;
import io.quorate.simulation.world.World;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/// What all parts of one run share: the servers, time, the committed state, and the record of what has happened.
final class Stage {
    static final int SERVERS = 3;
    static final String CHROOT = "/app";

    private static final int TICK_MILLIS = 2000;

    /// The faults last for this many session timeouts.
    private static final int STORM_TIMEOUTS = 5;

    final RandomStreams streams;
    final Counters counters = new Counters();
    final Journal journal;
    final Truth truth;
    final World world;

    /// Whether the run aims at the end of leases: sessions are as short as servers allow, followers report them as
    /// rarely as in ZooKeeper, and are cut off before they do.
    final boolean isTight;

    /// Whether connections get either the timeout or twice as much, as from servers with different limits.
    final boolean changesTimeouts;

    /// Whether the servers vouch for sessions. Otherwise they treat clients as ZooKeeper does.
    final boolean confirmsSessions;

    /// The time that a message needs to or from a distant host, in addition; zero if there are none.
    private final long distanceNanos;

    /// The average, without faults.
    final long flushNanos;

    /// The shortest session timeout.
    final long timeoutNanos;

    /// The time at which all faults end, and applications begin nothing new.
    final long calmAtNanos;

    Stage(long seed) {
        streams = new RandomStreams(seed);
        RandomGenerator random = streams.stream("settings");
        isTight = random.nextInt(4) == 0;
        timeoutNanos = TimeUnit.MILLISECONDS.toNanos(TICK_MILLIS) * (isTight ? 2 : pick(random, 2, 2, 3, 5, 10));
        calmAtNanos = STORM_TIMEOUTS * timeoutNanos + TimeUnit.SECONDS.toNanos(2);
        changesTimeouts = random.nextInt(4) == 0;
        confirmsSessions = !isTight && random.nextInt(3) > 0;
        journal = new Journal(this::now);
        truth = new Truth(journal);
        EnsembleSettings settings = settings(random);
        flushNanos = TimeUnit.MICROSECONDS.toNanos(settings.flushMicros());
        distanceNanos = TimeUnit.MILLISECONDS.toNanos(pick(random, 0, 0, 0, 0, 35, 70));
        world = new World(settings, streams, truth, (_, _) -> null);
    }

    private EnsembleSettings settings(RandomGenerator random) {
        EnsembleSettings.Builder settings = new EnsembleSettings.Builder();
        settings.servers = SERVERS;
        settings.tickMillis = TICK_MILLIS;
        settings.latencyMicros = pick(random, 100, 300, 2000, 10_000);
        settings.flushMicros = pick(random, 500, 2000, 10_000);
        settings.recentTxns = pick(random, 30, 500);
        // The default for the shortest session; with longer ones, so many heartbeats would only cost time.
        int leaderTimeoutMillis = (int) TimeUnit.NANOSECONDS.toMillis(timeoutNanos / 5);
        FailoverSettings failover = new FailoverSettings(FailoverSettings.DEFAULT.maxHoldMillis(), leaderTimeoutMillis);
        settings.failover = confirmsSessions ? failover : FailoverSettings.OFF;
        return settings.build();
    }

    static int pick(RandomGenerator random, int... values) {
        return values[random.nextInt(values.length)];
    }

    static <T> T pick(RandomGenerator random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    long now() {
        return world.scheduler().nowNanos();
    }

    void at(long nanos, Runnable task) {
        world.scheduler().at(nanos, task);
    }

    void runFor(long nanos) {
        world.runUntil(now() + nanos);
    }

    /// Every other host is distant, and never the operator's.
    long distanceNanos(int host) {
        return host % 2 == 1 ? distanceNanos : 0;
    }

    boolean isCalm() {
        return now() >= calmAtNanos;
    }

    /// A random duration, with bounds in session timeouts.
    long timeouts(RandomGenerator random, double min, double max) {
        return (long) (timeoutNanos * random.nextDouble(min, max));
    }

    void count(Situation situation) {
        counters.count(situation.text());
    }
}
