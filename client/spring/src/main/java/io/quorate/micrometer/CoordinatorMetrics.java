package io.quorate.micrometer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.quorate.client.Coordinator;
import io.quorate.client.Lease;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;

/// The connection and the leases of a coordinator as the meters `quorate.client.*`. Reading them
/// asks no server.
public final class CoordinatorMetrics implements MeterBinder {
    private static final String PREFIX = "quorate.client.";

    private final Coordinator coordinator;
    private final Tags tags;

    /// Without tags.
    public CoordinatorMetrics(Coordinator coordinator) {
        this(coordinator, Tags.empty());
    }

    /// @param tags distinguish several coordinators in one registry
    public CoordinatorMetrics(Coordinator coordinator, Iterable<Tag> tags) {
        this.coordinator = Objects.requireNonNull(coordinator, "coordinator");
        this.tags = Tags.of(tags);
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        gauge("connected", "1 while a server answers", c -> c.status().isConnected() ? 1 : 0)
                .register(registry);
        counter("disconnects", "Lost connections", c -> c.status().disconnects())
                .register(registry);
        counter("sessions.expired", "Expired sessions", c -> c.status().expiredSessions())
                .register(registry);
        counter(
                        "failures",
                        "Failed connections, logins and background calls",
                        c -> c.status().failures())
                .register(registry);
        gauge("leases.held", "Locks and leaderships held", c -> c.leaseMetrics().held())
                .register(registry);
        gauge("leases.waiting", "Waiters and candidates", c -> c.leaseMetrics().waiting())
                .register(registry);
        for (Lease.Loss loss : Lease.Loss.values()) {
            counter("leases.lost", "Lost leases", c -> c.leaseMetrics().lost(loss))
                    .tag("cause", loss.name().toLowerCase(Locale.ROOT))
                    .register(registry);
        }
        FunctionTimer.builder(
                        PREFIX + "leases.wait",
                        coordinator,
                        c -> c.leaseMetrics().acquired(),
                        c -> seconds(c.leaseMetrics().totalWait()),
                        TimeUnit.SECONDS)
                .description("Acquired leases, and the wait for them")
                .tags(tags)
                .register(registry);
        TimeGauge.builder(
                        PREFIX + "leases.longest.wait",
                        coordinator,
                        TimeUnit.SECONDS,
                        c -> seconds(c.leaseMetrics().longestCurrentWait()))
                .description("How long the oldest waiter or candidate has waited")
                .tags(tags)
                .register(registry);
    }

    private Gauge.Builder<Coordinator> gauge(String name, String description, ToDoubleFunction<Coordinator> value) {
        return Gauge.builder(PREFIX + name, coordinator, value)
                .description(description)
                .tags(tags);
    }

    private FunctionCounter.Builder<Coordinator> counter(
            String name, String description, ToLongFunction<Coordinator> value) {
        return FunctionCounter.builder(PREFIX + name, coordinator, c -> (double) value.applyAsLong(c))
                .description(description)
                .tags(tags);
    }

    private static double seconds(Duration time) {
        return (double) time.toSeconds() + time.toNanosPart() / 1e9;
    }
}
