package io.quorate.admin;

import io.quorate.metrics.ClientLoad;
import io.quorate.replica.fairness.ClientNames;
import java.util.List;
import java.util.Set;

/// Hides login names and session ids from readers who have not authenticated.
public final class Logins {
    private Logins() {}

    /// Whether the operator shows the sessions to all callers. With `cons`, a reader can take over any session.
    public static boolean arePublic(Set<String> whitelist) {
        return whitelist.contains("cons") || whitelist.contains("*");
    }

    /// Has one sum for the logins of each scheme, the most expensive client first.
    public static List<ClientLoad> hide(List<ClientLoad> loads) {
        return LoadReport.sums(loads.stream(), load -> ClientNames.hide(load.client()));
    }
}
