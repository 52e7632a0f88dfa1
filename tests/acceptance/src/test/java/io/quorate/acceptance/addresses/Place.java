package io.quorate.acceptance.addresses;

import io.quorate.harness.Ports;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A server's line in the configuration.
///
/// @param clientAddress `host:port`; null if the line has none
record Place(
        int id,
        String host,
        int quorumPort,
        int electionPort,
        String role,
        @Nullable String clientAddress) {
    private static final Pattern LINE =
            Pattern.compile("server\\.(\\d+)=([^:]+):(\\d+):(\\d+):(participant|observer)(?:;(.+))?");

    static Place of(String line) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches()) {
            throw new IllegalArgumentException("not the line of a server: " + line);
        }
        return new Place(
                Integer.parseInt(parts.group(1)),
                parts.group(2),
                Integer.parseInt(parts.group(3)),
                Integer.parseInt(parts.group(4)),
                parts.group(5),
                parts.group(6));
    }

    String line() {
        String text = "server.%d=%s:%d:%d:%s".formatted(id, host, quorumPort, electionPort, role);
        return clientAddress == null ? text : text + ";" + clientAddress;
    }

    int clientPort() {
        String address = String.valueOf(clientAddress);
        return Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    }

    List<Integer> ports() {
        return List.of(quorumPort, electionPort, clientPort());
    }

    Place at(String other) {
        return new Place(id, other, quorumPort, electionPort, role, clientAddress);
    }

    Place underOtherName() {
        return at(host.equals("localhost") ? "127.0.0.1" : "localhost");
    }

    Place withQuorumPort(int port) {
        return new Place(id, host, port, electionPort, role, clientAddress);
    }

    Place withElectionPort(int port) {
        return new Place(id, host, quorumPort, port, role, clientAddress);
    }

    /// With a new quorum port and a new election port.
    Place withNewPorts() {
        return withQuorumPort(Ports.reserve()).withElectionPort(Ports.reserve());
    }

    Place as(String other) {
        return new Place(id, host, quorumPort, electionPort, other, clientAddress);
    }

    Place withClientAddress(@Nullable String address) {
        return new Place(id, host, quorumPort, electionPort, role, address);
    }
}
