package io.quorate.installation;

import io.quorate.client.ServerAddress;
import io.quorate.probe.Hosts;
import io.quorate.probe.RunningServer;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The admin port that a server of Quorate reports in its reply to `envi`.
public record ReportedAdminPort(boolean https, ServerAddress address, String commandsPath) {
    private static final String KEY = "admin.url";
    private static final Pattern URL = Pattern.compile("http(s?)://([^/]+)(\\S*)");

    /// Whether the server says where its port is, or that it has none.
    public static boolean isKnown(RunningServer server) {
        return server.environment(KEY).isPresent();
    }

    /// Empty if it is unknown or closed, or listens on the loopback address of another machine.
    public static Optional<ReportedAdminPort> of(RunningServer server) {
        Matcher url = URL.matcher(server.environment(KEY).orElse(""));
        if (!url.matches()) {
            return Optional.empty();
        }
        try {
            ServerAddress address = ServerAddress.parse(url.group(2));
            String host = server.address().host();
            if (Hosts.isWildcard(address.host())) {
                address = new ServerAddress(host, address.port());
            } else if (Hosts.isThisMachine(address.host()) && !Hosts.isThisMachine(host)) {
                return Optional.empty();
            }
            return Optional.of(new ReportedAdminPort(!url.group(1).isEmpty(), address, url.group(3)));
        } catch (IllegalArgumentException ignored) {
            return Optional.empty();
        }
    }
}
