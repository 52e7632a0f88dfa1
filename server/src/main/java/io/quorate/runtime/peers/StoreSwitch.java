package io.quorate.runtime.peers;

import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.Status;
import io.quorate.transport.tls.Certificates;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// After a doubtful renewal, changes between the renewed stores and the former ones while handshakes fail. An election
/// must not fail because files were put in place for a later restart. Runs on the thread of {@link CredentialWatch}.
final class StoreSwitch {
    private static final Duration INTERVAL = Duration.ofMillis(250);

    private final Supplier<Status> statuses;
    private final LongSupplier failedHandshakes;
    private long seenFailedHandshakes;
    private boolean hasSwitched;

    StoreSwitch(Supplier<Status> statuses, LongSupplier failedHandshakes) {
        this.statuses = statuses;
        this.failedHandshakes = failedHandshakes;
    }

    /// Returns after `length`.
    void watchFor(Duration length, @Nullable Certificates certificates) throws InterruptedException {
        if (certificates == null || certificates.doubt() == null) {
            hasSwitched = false;
            Thread.sleep(length);
            return;
        }
        for (long left = length.dividedBy(INTERVAL); left > 0; left--) {
            Thread.sleep(INTERVAL);
            long before = seenFailedHandshakes;
            seenFailedHandshakes = failedHandshakes.getAsLong();
            // Two servers that always changed together would never match.
            if (seenFailedHandshakes > before
                    && lacksVoters(statuses.get())
                    && (!hasSwitched || ThreadLocalRandom.current().nextBoolean())) {
                hasSwitched = true;
                certificates.tryOtherStores();
            }
        }
    }

    private static boolean lacksVoters(Status status) {
        return !status.isActive()
                || (status.state() == ServerState.LEADING
                        && status.inSync().size() < status.config().voters());
    }
}
