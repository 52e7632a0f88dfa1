package io.quorate.console;

import io.quorate.runtime.http.ConsolePages;
import io.quorate.runtime.http.HttpAuthorizer;
import io.quorate.runtime.monitoring.LiveServerStats;
import io.quorate.runtime.rules.RuleStore;

/// Adds the console to every server that has it on the class path.
public final class ConsoleProvider implements ConsolePages.Provider {
    @Override
    public ConsolePages open(LiveServerStats stats, RuleStore rules, HttpAuthorizer authorizer) {
        return new Console(stats, rules, authorizer);
    }
}
