package io.quorate.transport.clients;

import io.quorate.metrics.SharedHistogram;
import io.quorate.metrics.Total;
import io.quorate.model.SessionId;
import io.quorate.protocol.client.ConnectRequest;
import java.net.InetAddress;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/// Throttles and counts session handshakes. Thread-safe.
final class HandshakeLimiter {
    private volatile ConnectionThrottle throttle;
    private final SharedHistogram tokenDeficits = new SharedHistogram();
    private final AtomicLong local = new AtomicLong();
    private final AtomicLong remote = new AtomicLong();
    private final AtomicLong handshakes = new AtomicLong();
    private final AtomicLong resumptions = new AtomicLong();

    HandshakeLimiter(ConnectionThrottle.Settings settings) {
        setLimits(settings);
    }

    void setLimits(ConnectionThrottle.Settings settings) {
        throttle = new ConnectionThrottle(
                settings, System::nanoTime, () -> ThreadLocalRandom.current().nextDouble());
    }

    /// Whether the throttle allows this handshake.
    ///
    /// @param subject the subject of the client's certificate; null without one
    boolean admits(ConnectRequest request, InetAddress from, @Nullable String subject) {
        handshakes.incrementAndGet();
        if (subject == null) {
            (from.isLoopbackAddress() ? local : remote).incrementAndGet();
        }
        boolean resumes = !request.session().equals(SessionId.NONE);
        if (resumes) {
            resumptions.incrementAndGet();
        }
        boolean admitted = throttle.admits(resumes);
        tokenDeficits.add(throttle.deficit());
        return admitted;
    }

    void resetWithoutCertificate() {
        local.set(0);
        remote.set(0);
    }

    void emitHandshakes(BiConsumer<String, Object> sink) {
        sink.accept("connection_request_count", new Total(handshakes.get()));
        sink.accept("connection_revalidate_count", new Total(resumptions.get()));
        sink.accept("non_mtls_local_conn_count", local.get());
        sink.accept("non_mtls_remote_conn_count", remote.get());
    }

    void emitThrottle(BiConsumer<String, Object> sink) {
        sink.accept("connection_token_deficit", tokenDeficits.snapshot());
        sink.accept("connection_drop_probability", throttle.dropProbability());
    }
}
