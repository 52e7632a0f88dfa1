package io.quorate.model;

/// An address in the form `host:port`, with an IPv6 literal in brackets.
///
/// @param host a name or an IP address, without brackets
public record HostPort(String host, int port) {
    public static final int MAX_PORT = 65_535;

    /// @param text an address that has already been validated
    public static HostPort parse(String text) {
        int colon = text.lastIndexOf(':');
        return new HostPort(stripBrackets(text.substring(0, colon)), Integer.parseInt(text.substring(colon + 1)));
    }

    /// Returns 0 unless `text` is a number from 1 to 65535.
    public static int parsePort(String text) {
        try {
            int port = Integer.parseInt(text);
            return port > 0 && port <= MAX_PORT ? port : 0;
        } catch (NumberFormatException ignored) {
            return 0;
        }
    }

    public static String stripBrackets(String host) {
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    @Override
    public String toString() {
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + ":" + port;
    }
}
