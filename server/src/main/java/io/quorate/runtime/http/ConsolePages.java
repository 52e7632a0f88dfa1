package io.quorate.runtime.http;

import io.quorate.admin.RecentEvents;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.monitoring.LiveServerStats;
import io.quorate.transport.web.WebAnswers;
import java.util.function.Supplier;

/// Pages that another jar adds to the HTTP port, such as the console. They are found as a service, so that a server
/// without them needs none of their libraries.
public interface ConsolePages extends WebAnswers, AutoCloseable {
    boolean serves(String path);

    @Override
    void close();

    /// Named in `META-INF/services`.
    interface Provider {
        /// @param clients where this server takes clients: `host:port`
        ConsolePages open(LiveServerStats stats, RecentEvents events, Supplier<String> clients, ServerConfig config);
    }
}
