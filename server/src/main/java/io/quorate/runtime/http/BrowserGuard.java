package io.quorate.runtime.http;

import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.transport.web.WebRequest;
import java.util.Set;

/// Protects a loopback-only admin port from web pages of other sites. A browser on the same machine can reach
/// the port on behalf of any page.
final class BrowserGuard {
    /// Values of the header `Sec-Fetch-Site`, which browsers set and pages cannot.
    private static final Set<String> OTHER_SITES = Set.of("cross-site", "same-site");

    static final String LOCAL_ONLY =
            "Only localhost may use this page without the token, which is in admin.token in the"
                    + " server's dataDir. Send the header 'Authorization: Bearer TOKEN', or add ?token=TOKEN in a browser.";

    private final AdminToken token;
    private final String host;
    private final boolean enabled;

    /// The container image sets it where it opens the port, but not all that is on it.
    private final boolean localOnly;

    /// The guard is off if the port needs the token or HTTPS. These already keep such pages out, and proxies may
    /// forward any host name.
    BrowserGuard(ServerConfig.Admin admin, AdminToken token) {
        this.token = token;
        boolean httpsOnly = admin.tls() != null && !admin.tls().alsoPlain();
        this.host = admin.host();
        this.enabled = admin.token() == null && !httpsOnly && HostHeader.isLoopback(host);
        this.localOnly = admin.token() == null && Boolean.getBoolean("io.quorate.admin.localOnly");
    }

    /// Whether the caller may use the console and the {@link ProtectedCommand}s.
    boolean allowsZnodes(WebRequest request) {
        String hostHeader = request.header("host");
        return !localOnly
                || token.isIn(request)
                || (request.from().isLoopbackAddress() && (hostHeader == null || HostHeader.isOwn(hostHeader, host)));
    }

    /// Whether the reply may show paths, sessions, clients or settings.
    boolean allowsReading(WebRequest request) {
        String hostHeader = request.header("host");
        return !enabled || hostHeader == null || HostHeader.isOwn(hostHeader, host);
    }

    /// @param isChange whether the request changes something; a page can send it even if it cannot read the reply
    void check(WebRequest request, boolean isChange) throws CommandRejectedException {
        if (!allowsReading(request)) {
            throw new CommandRejectedException(421, HostHeader.rejection(String.valueOf(request.header("host"))));
        }
        String site = request.header("sec-fetch-site");
        // A browser also sends the cookie for pages on other ports of this host.
        boolean isGuarded = enabled || request.header("cookie") != null;
        if (isGuarded && isChange && site != null && OTHER_SITES.contains(site)) {
            throw new CommandRejectedException(
                    403, "Pages of other sites cannot run this command. Open its URL directly.");
        }
    }
}
