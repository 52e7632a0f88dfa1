package io.quorate.transport.clients.statistics;

import io.quorate.model.ControlCharacters;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts closed connections by reason. Logs each reason at most once in ten seconds, since a client can cause
/// any number of closes. A close at a limit is a warning with advice. Thread-safe.
public final class CloseLog {
    private static final Logger LOG = LoggerFactory.getLogger(CloseLog.class);
    private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final int MAX_DETAIL_CHARS = 500;

    private final Map<CloseReason, AtomicLong> counts = new EnumMap<>(CloseReason.class);
    private final Map<CloseReason, AtomicLong> quietUntilNanos = new EnumMap<>(CloseReason.class);

    public CloseLog() {
        long now = System.nanoTime();
        for (CloseReason reason : CloseReason.values()) {
            counts.put(reason, new AtomicLong());
            quietUntilNanos.put(reason, new AtomicLong(now));
        }
    }

    /// @param remote the client's address
    /// @param detail the exact cause, with the actual and the expected value
    public void count(CloseReason reason, Object remote, String detail) {
        long count = of(counts, reason).incrementAndGet();
        AtomicLong quietUntil = of(quietUntilNanos, reason);
        long until = quietUntil.get();
        long now = System.nanoTime();
        if (now - until >= 0 && quietUntil.compareAndSet(until, now + QUIET_NANOS)) {
            String line = "Closed the connection from %s because of %s (%d so far): %s"
                    .formatted(remote, reason, count, sanitize(detail));
            if (reason.advice().isEmpty()) {
                LOG.info("{}", line);
            } else {
                LOG.warn("{}. {}", line, reason.advice());
            }
        }
    }

    /// Shortens and escapes the detail, since it may contain client input.
    private static String sanitize(String detail) {
        String start = detail.length() > MAX_DETAIL_CHARS ? detail.substring(0, MAX_DETAIL_CHARS) + "..." : detail;
        return ControlCharacters.escape(start);
    }

    public long countOf(CloseReason... reasons) {
        return Stream.of(reasons).mapToLong(reason -> of(counts, reason).get()).sum();
    }

    private static AtomicLong of(Map<CloseReason, AtomicLong> map, CloseReason reason) {
        return Objects.requireNonNull(map.get(reason));
    }
}
