package io.quorate.probe;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A `server.N` line. Unlike the reader of configurations, this parser skips invalid lines, so that lists with
/// errors can be compared too.
///
/// @param client the text after the first semicolon; may be empty
public record ServerEntry(long id, String host, int quorumPort, int electionPort, boolean observer, String client) {
    private static final Pattern ADDRESS = Pattern.compile("(\\[[^]]*]|[^:\\[\\]]+):(\\d{1,5}):(\\d{1,5})(?::(\\w+))?");

    /// The servers in the text of a configuration.
    public static List<ServerEntry> in(String config) {
        return in(RunningServer.pairs(config.lines(), "="));
    }

    /// The valid lines, sorted by id.
    public static List<ServerEntry> in(Map<String, String> entries) {
        List<ServerEntry> servers = new ArrayList<>();
        entries.forEach((key, value) -> {
            if (!key.matches("server\\.\\d{1,18}")) {
                return;
            }
            String[] halves = value.split(";", 2);
            // Use the first of several addresses.
            Matcher matcher = ADDRESS.matcher(halves[0].split("\\|", 2)[0].strip());
            if (matcher.matches()) {
                String role = matcher.group(4);
                servers.add(new ServerEntry(
                        Long.parseLong(key.substring(key.indexOf('.') + 1)),
                        matcher.group(1).strip(),
                        Integer.parseInt(matcher.group(2)),
                        Integer.parseInt(matcher.group(3)),
                        role != null && role.toLowerCase(Locale.ROOT).equals("observer"),
                        halves.length == 2 ? halves[1].strip() : ""));
            }
        });
        servers.sort((a, b) -> Long.compare(a.id(), b.id()));
        return servers;
    }

    /// `host:port` or only the port, as the line has it; empty if it has none.
    public String clientAddress() {
        return client.split(";", 2)[0].strip();
    }

    /// The address for TLS clients. That port accepts no plaintext.
    public String secureClientAddress() {
        int semicolon = client.indexOf(';');
        return semicolon < 0 ? "" : client.substring(semicolon + 1).strip();
    }

    public boolean isLoopback() {
        return host.equals("localhost") || host.startsWith("127.") || host.equals("[::1]");
    }

    /// A server's own line may have a wildcard. The other servers' lines then have its host.
    public ServerEntry withHostFrom(List<ServerEntry> known) {
        return known.stream()
                .filter(other -> hasWildcard() && other.id == id && !other.hasWildcard())
                .findFirst()
                .map(other -> new ServerEntry(id, other.host, quorumPort, electionPort, observer, client))
                .orElse(this);
    }

    private boolean hasWildcard() {
        return host.matches("0\\.0\\.0\\.0|\\[[0:]+]");
    }

    /// The right-hand side of the line.
    public String specification() {
        return host + ":" + quorumPort + ":" + electionPort + ":" + (observer ? "observer" : "participant")
                + (client.isEmpty() ? "" : ";" + client);
    }

    /// The line without the client address, to compare lists.
    public String text() {
        return "server." + id + "=" + host + ":" + quorumPort + ":" + electionPort + (observer ? ":observer" : "");
    }
}
