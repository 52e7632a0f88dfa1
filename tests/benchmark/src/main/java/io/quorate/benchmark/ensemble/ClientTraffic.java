package io.quorate.benchmark.ensemble;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.benchmark.load.Endpoint;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The TCP payload of the open connections between clients and servers, as Linux counts it. Neither side is asked, so
/// all clients and servers are counted in the same way. A connection that has closed no longer counts.
///
/// @param connections by the addresses of both ends
public record ClientTraffic(Map<String, Bytes> connections) {
    /// A line with the queues and the addresses, and an indented line with the counters.
    private static final Pattern CONNECTION = Pattern.compile("(?m)^\\d+ +\\d+ +(\\S+ +\\S+).*\\n\\s(.*)");

    private static final Pattern RECEIVED = Pattern.compile("\\bbytes_received:(\\d+)");

    /// Unlike `bytes_sent`, this excludes retransmissions.
    private static final Pattern ACKNOWLEDGED = Pattern.compile("\\bbytes_acked:(\\d+)");

    public record Bytes(long toClients, long fromClients) {
        static final Bytes NONE = new Bytes(0, 0);
    }

    /// Empty if `ss` of iproute2 is not installed.
    public static Optional<ClientTraffic> now(List<Endpoint> servers) throws IOException {
        String filter = servers.stream()
                .map(server -> "dport = :" + server.address().getPort())
                .collect(Collectors.joining(" or ", "( ", " )"));
        Process ss;
        try {
            ss = new ProcessBuilder("ss", "-tinH", "state", "established", filter)
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException _) {
            return Optional.empty();
        }
        String output = new String(ss.getInputStream().readAllBytes(), UTF_8);
        if (ss.onExit().join().exitValue() != 0) {
            throw new IOException("cannot count the clients' bytes: ss failed: " + output.strip());
        }
        return Optional.of(parse(output));
    }

    static ClientTraffic parse(String output) {
        var connections = new HashMap<String, Bytes>();
        for (Matcher connection = CONNECTION.matcher(output); connection.find(); ) {
            String counters = connection.group(2);
            connections.put(
                    connection.group(1).replaceAll(" +", " "),
                    new Bytes(counter(RECEIVED, counters), counter(ACKNOWLEDGED, counters)));
        }
        return new ClientTraffic(connections);
    }

    /// `ss` omits a counter that is 0.
    private static long counter(Pattern name, String counters) {
        Matcher found = name.matcher(counters);
        return found.find() ? Long.parseLong(found.group(1)) : 0;
    }

    public Bytes since(ClientTraffic before) {
        long toClients = 0;
        long fromClients = 0;
        for (Map.Entry<String, Bytes> connection : connections.entrySet()) {
            Bytes earlier = before.connections.getOrDefault(connection.getKey(), Bytes.NONE);
            toClients += connection.getValue().toClients() - earlier.toClients();
            fromClients += connection.getValue().fromClients() - earlier.fromClients();
        }
        return new Bytes(toClients, fromClients);
    }
}
