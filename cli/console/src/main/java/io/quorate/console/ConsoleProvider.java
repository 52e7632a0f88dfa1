package io.quorate.console;

import io.quorate.runtime.http.ConsolePages;
import io.quorate.runtime.monitoring.LiveServerStats;

/// Adds the console to every server that has it on the class path.
public final class ConsoleProvider implements ConsolePages.Provider {
    @Override
    public ConsolePages open(LiveServerStats stats) {
        return new Console(stats);
    }
}
