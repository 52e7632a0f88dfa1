package io.quorate.acceptance.failover;

import java.util.HashMap;
import java.util.Map;

/// Clients that work continuously, and fail at the first disconnect or unexpected result.
interface Load extends AutoCloseable {
    /// A client is held for a third of this.
    int SESSION_MILLIS = 180_000;

    /// The keys of `zoo.cfg` that allow such sessions and their hold, and requests for a change of leader. The
    /// limits are ten minutes, so a test fails if a server waits for them.
    ///
    /// @param more additional or overriding keys
    static Map<String, String> settings(Map<String, String> more) {
        var settings = new HashMap<>(Map.of(
                "maxSessionTimeout", Integer.toString(SESSION_MILLIS),
                "maxClientHoldMillis", Integer.toString(SESSION_MILLIS),
                "initLimit", "300",
                "syncLimit", "300",
                "leaderTimeoutMillis", "800",
                "admin.enableServer", "true"));
        settings.putAll(more);
        return settings;
    }

    /// Blocks until each client has completed work that it began after this call.
    void awaitProgress();

    /// Stops the work and checks the final state.
    void finish() throws Exception;

    @Override
    void close();
}
