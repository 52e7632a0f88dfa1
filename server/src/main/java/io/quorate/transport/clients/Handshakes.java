package io.quorate.transport.clients;

import io.quorate.metrics.Tally;
import io.quorate.model.SessionId;
import io.quorate.protocol.client.ConnectRequest;
import io.quorate.transport.clients.statistics.ConnectionTable;
import java.net.InetAddress;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Throttles and counts session handshakes. Thread-safe.
final class Handshakes {
    private volatile ConnectionThrottle throttle;
    private final Tally tokenDeficits = new Tally();
    private final AtomicLong local = new AtomicLong();
    private final AtomicLong remote = new AtomicLong();
    private final AtomicLong proven = new AtomicLong();
    private final AtomicLong resumptions = new AtomicLong();

    Handshakes(ConnectionThrottle.Settings pace) {
        throttle = throttle(pace);
    }

    private static ConnectionThrottle throttle(ConnectionThrottle.Settings pace) {
        return new ConnectionThrottle(
                pace, System::nanoTime, () -> ThreadLocalRandom.current().nextDouble());
    }

    void limit(ConnectionThrottle.Settings pace) {
        throttle = throttle(pace);
    }

    /// Whether the throttle allows this handshake.
    ///
    /// @param subject the subject of the client's certificate; null without one
    boolean admits(ConnectRequest request, InetAddress from, @Nullable String subject) {
        AtomicLong unproven = from.isLoopbackAddress() ? local : remote;
        (subject == null ? unproven : proven).incrementAndGet();
        boolean resumes = !request.session().equals(SessionId.NONE);
        if (resumes) {
            resumptions.incrementAndGet();
        }
        boolean admitted = throttle.admits(resumes);
        tokenDeficits.add(throttle.deficit());
        return admitted;
    }

    ConnectionTable.Limits limits(RequestThrottle requests, long waitingOutput) {
        return new ConnectionTable.Limits(
                local.get(),
                remote.get(),
                proven.get(),
                resumptions.get(),
                requests.waits(),
                requests.refusals(),
                tokenDeficits.now(),
                throttle.dropProbability(),
                waitingOutput);
    }
}
