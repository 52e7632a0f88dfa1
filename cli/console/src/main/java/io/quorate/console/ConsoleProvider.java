package io.quorate.console;

import io.quorate.admin.RecentEvents;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.runtime.http.ConsolePages;
import io.quorate.runtime.monitoring.LiveServerStats;
import java.util.function.Supplier;

/// Adds the console to every server that has it on the class path.
public final class ConsoleProvider implements ConsolePages.Provider {
    @Override
    public ConsolePages open(
            LiveServerStats stats, RecentEvents events, Supplier<String> clients, ServerConfig config) {
        return new Console(stats, events, clients, config);
    }
}
