package io.quorate.runtime.http;

import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.transport.web.WebRequest;
import java.util.Set;

/// Keeps web pages of other sites away from a port that relies on being reachable from this machine only: a browser on
/// the machine sends requests for any page that it shows.
final class BrowserGuard {
    /// Values of the header `Sec-Fetch-Site`, which browsers set and pages cannot.
    private static final Set<String> OTHER_SITES = Set.of("cross-site", "same-site");

    private final String host;
    private final boolean enabled;

    /// A token or HTTPS keeps such pages out already, and proxies may then pass on any name.
    BrowserGuard(ServerConfig.Admin admin) {
        boolean httpsOnly = admin.tls() != null && !admin.tls().alsoPlain();
        this.host = admin.host();
        this.enabled = admin.token() == null && !httpsOnly && HostHeader.isLoopback(host);
    }

    /// @param isChange whether the request does more than read; a page can send it without reading the reply
    void check(WebRequest request, boolean isChange) throws Refusal {
        if (!enabled) {
            return;
        }
        String asked = request.header("host");
        if (asked != null && !HostHeader.isOwn(asked, host)) {
            throw new Refusal(421, HostHeader.rejection(asked));
        }
        String site = request.header("sec-fetch-site");
        if (isChange && site != null && OTHER_SITES.contains(site)) {
            throw new Refusal(403, "Pages of other sites cannot run this command. Open its URL directly.");
        }
    }
}
