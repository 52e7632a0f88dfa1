package io.quorate.runtime.http;

import io.quorate.runtime.monitoring.LiveServerStats;
import io.quorate.runtime.rules.RuleStore;
import io.quorate.transport.web.WebHandler;

/// Pages that another jar, such as the console, adds to the admin server. They are loaded with `ServiceLoader`,
/// so a server without them needs none of their libraries.
public interface ConsolePages extends WebHandler, AutoCloseable {
    boolean serves(String path);

    @Override
    void close();

    /// Registered in `META-INF/services`.
    interface Provider {
        ConsolePages open(LiveServerStats stats, RuleStore rules, HttpAuthorizer authorizer);
    }
}
