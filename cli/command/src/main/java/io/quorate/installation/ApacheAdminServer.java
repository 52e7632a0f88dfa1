package io.quorate.installation;

import io.quorate.client.ServerAddress;
import io.quorate.probe.RunningServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads from the HTTP admin port of Apache's servers what no four-letter word returns: the time, and the digests
/// of the tree.
public final class ApacheAdminServer {
    private static final int CONNECT_MILLIS = 1_000;

    /// The first reply after the start of a server is slow.
    private static final int ANSWER_MILLIS = 5_000;

    /// More than the size of a thousand digests.
    private static final int MAX_BYTES = 1 << 20;

    private static final String DEFAULT_PORT = "8080";
    private static final Pattern CLIENT_PORT = Pattern.compile("\"client_port\"\\s*:\\s*(-?\\d+)");
    private static final Pattern RECORD = Pattern.compile("\\{[^{}]*}");
    private static final Pattern ZXID = Pattern.compile("\"zxid\"\\s*:\\s*(\\d{1,18})\\b");
    private static final Pattern DIGEST = Pattern.compile("\"digest\"\\s*:\\s*(-?\\d{1,19})\\b");

    private ApacheAdminServer() {}

    /// Adds the digests of Apache's servers, if available, in the form of our word `hash`. Blocks until each
    /// server has replied or timed out.
    public static List<RunningServer> withDigests(List<RunningServer> servers, List<ConfiguredServer> configurations) {
        return servers.stream()
                .map(server ->
                        server.isServing() && !server.allows("hash") ? withDigests(server, configurations) : server)
                .toList();
    }

    private static RunningServer withDigests(RunningServer server, List<ConfiguredServer> configurations) {
        if (configurations.isEmpty() && !ownsPort(server)) {
            return server;
        }
        String page = get(server, configurations, "hash");
        String digests = RECORD.matcher(page)
                .results()
                .map(found -> digest(found.group()))
                .collect(Collectors.joining());
        return digests.isEmpty() ? server : server.with("hash", digests);
    }

    /// The port may be that of another server on the same host, whose digests differ.
    private static boolean ownsPort(RunningServer server) {
        String own = server.setting("clientPort")
                .orElse(Integer.toString(server.address().port()));
        Matcher named = CLIENT_PORT.matcher(get(server, List.of(), "configuration"));
        return named.find() && named.group(1).equals(own);
    }

    private static String digest(String record) {
        Matcher zxid = ZXID.matcher(record);
        Matcher digest = DIGEST.matcher(record);
        return zxid.find() && digest.find()
                ? Long.toHexString(Long.parseLong(zxid.group(1))) + ": " + digest.group(1) + "\n"
                : "";
    }

    /// The header `Date` and the body of the reply to a command; empty if there is none.
    public static String get(RunningServer server, List<ConfiguredServer> configurations, String command) {
        if (ReportedAdminPort.isKnown(server) || (server.isQuorate() && configurations.isEmpty())) {
            return ReportedAdminPort.of(server)
                    .filter(port -> !port.https())
                    .map(port -> get(port.address().host(), port.address().port(), port.commandsPath() + "/" + command))
                    .orElse("");
        }
        // No word of ZooKeeper names the port.
        String port = port(server.address(), configurations);
        return port.matches("\\d{1,5}")
                ? get(server.address().host(), Integer.parseInt(port), "/commands/" + command)
                : "";
    }

    private static String get(String host, int port, String path) {
        try {
            var http = (HttpURLConnection) URI.create("http://" + new ServerAddress(host, port) + path)
                    .toURL()
                    .openConnection(Proxy.NO_PROXY);
            http.setConnectTimeout(CONNECT_MILLIS);
            http.setReadTimeout(ANSWER_MILLIS);
            http.setInstanceFollowRedirects(false);
            try (InputStream body =
                    http.getResponseCode() < 400 ? http.getInputStream() : InputStream.nullInputStream()) {
                String date = http.getHeaderField("Date");
                return (date == null ? "" : "Date: " + date + "\r\n")
                        + new String(body.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1);
            } finally {
                http.disconnect();
            }
        } catch (IOException | IllegalArgumentException ignored) {
            // The port may be disabled or restricted.
            return "";
        }
    }

    /// From the configuration with the client port of this server, or the first one. Empty if the admin server is
    /// disabled.
    private static String port(ServerAddress server, List<ConfiguredServer> configurations) {
        return configurations.stream()
                .filter(configured -> Stream.of("clientPort", "secureClientPort")
                        .anyMatch(key -> configured.setting(key, "").equals(Integer.toString(server.port()))))
                .findFirst()
                .or(() -> configurations.stream().findFirst())
                .map(configured ->
                        configured.setting("admin.enableServer", "true").equals("false")
                                ? ""
                                : configured.setting("admin.serverPort", DEFAULT_PORT))
                .orElse(DEFAULT_PORT);
    }
}
