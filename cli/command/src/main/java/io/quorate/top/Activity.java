package io.quorate.top;

import io.quorate.probe.RunningServer;
import java.util.OptionalDouble;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// What a server has done between two readings.
///
/// @param from null if there is none, or if the counters have begun at 0 since then
record Activity(@Nullable Reading from, Reading to) {
    /// `srvr` has this counter too, for servers that do not allow `mntr`.
    private static final String RECEIVED = "Received: ";

    Activity {
        if (from != null && hasRestarted(from, to)) {
            from = null;
        }
    }

    /// After a restart, the counters may already exceed their old values. So use the uptime: if it is less than
    /// the time between the readings, the server has restarted.
    private static boolean hasRestarted(Reading from, Reading to) {
        OptionalDouble uptimeMillis = to.server().metric("uptime");
        return uptimeMillis.isPresent()
                && uptimeMillis.getAsDouble() < TimeUnit.NANOSECONDS.toMillis(to.nanos() - from.nanos());
    }

    OptionalDouble requestsPerSecond() {
        OptionalDouble more = more(server -> server.metric("packets_received", RECEIVED));
        return from == null || more.isEmpty() || to.nanos() <= from.nanos()
                ? OptionalDouble.empty()
                : OptionalDouble.of(more.getAsDouble() * TimeUnit.SECONDS.toNanos(1) / (to.nanos() - from.nanos()));
    }

    /// The mean of what was measured between the readings; empty if nothing was.
    OptionalDouble mean(String metric) {
        OptionalDouble count = more(server -> server.metric("cnt_" + metric));
        OptionalDouble sum = more(server -> server.metric("sum_" + metric));
        return count.orElse(0) <= 0 || sum.isEmpty()
                ? OptionalDouble.empty()
                : OptionalDouble.of(sum.getAsDouble() / count.getAsDouble());
    }

    /// Empty if the counter was reset.
    private OptionalDouble more(Function<RunningServer, OptionalDouble> counter) {
        if (from == null) {
            return OptionalDouble.empty();
        }
        OptionalDouble then = counter.apply(from.server());
        OptionalDouble now = counter.apply(to.server());
        return then.isPresent() && now.isPresent() && now.getAsDouble() >= then.getAsDouble()
                ? OptionalDouble.of(now.getAsDouble() - then.getAsDouble())
                : OptionalDouble.empty();
    }
}
