package io.quorate.runtime;

import java.security.Security;

/// Shortens how long this JVM caches DNS lookups. The default is 30 seconds, and 10 for unknown names: a server that
/// restarts with another address, as containers do, could not be reached for that time.
final class DnsCache {
    /// The longest pause between two attempts to connect to another server.
    private static final String SECONDS = "3";

    private static final String KNOWN = "networkaddress.cache.ttl";
    private static final String UNKNOWN = "networkaddress.cache.negative.ttl";

    /// The default in the JVM's `java.security`.
    private static final String DEFAULT_FOR_UNKNOWN = "10";

    private DnsCache() {}

    /// Must be called before the first lookup. Keeps values that an operator has set. JMX and agents start
    /// before any of our code, so the scripts also set `sun.net.inetaddr.ttl`.
    static void shorten() {
        if (Security.getProperty(KNOWN) == null && System.getProperty("sun.net.inetaddr.ttl") == null) {
            Security.setProperty(KNOWN, SECONDS);
        }
        if (DEFAULT_FOR_UNKNOWN.equals(Security.getProperty(UNKNOWN))
                && System.getProperty("sun.net.inetaddr.negative.ttl") == null) {
            Security.setProperty(UNKNOWN, SECONDS);
        }
    }
}
