package io.quorate.admin;

import io.quorate.auth.IpScheme;
import io.quorate.metrics.ClientLoad;
import java.util.List;
import java.util.Set;

/// Hides the names of logins from readers who have not authenticated: `sasl:kafka` becomes `sasl:(hidden)`. A hash of
/// the
/// name could be reversed by trying names.
public final class Logins {
    /// Stands for a login name or a session id.
    public static final String HIDDEN = "(hidden)";

    private Logins() {}

    /// Whether the operator has opened the sessions to everybody. With `cons`, a reader can take over any session.
    public static boolean arePublic(Set<String> whitelist) {
        return whitelist.contains("cons") || whitelist.contains("*");
    }

    /// @param client a name of {@link io.quorate.replica.fairness.ClientNames}; an address stays as it is
    public static String hide(String client) {
        int colon = client.indexOf(':');
        return colon < 0 || client.startsWith(IpScheme.NAME + ":") ? client : client.substring(0, colon + 1) + HIDDEN;
    }

    /// Has one sum for the logins of each scheme, the most expensive client first.
    public static List<ClientLoad> hide(List<ClientLoad> loads) {
        return LoadReport.sums(loads.stream(), load -> hide(load.client()));
    }

    public static boolean isHidden(String client) {
        return client.endsWith(":" + HIDDEN);
    }
}
