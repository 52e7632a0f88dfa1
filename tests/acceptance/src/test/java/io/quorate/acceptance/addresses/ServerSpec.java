package io.quorate.acceptance.addresses;

import io.quorate.harness.Ports;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A server's line in the configuration.
///
/// @param clientAddress `host:port`; null if the line has none
record ServerSpec(
        int id,
        String host,
        int quorumPort,
        int electionPort,
        String role,
        @Nullable String clientAddress) {
    private static final Pattern LINE =
            Pattern.compile("server\\.(\\d+)=([^:]+):(\\d+):(\\d+):(participant|observer)(?:;(.+))?");

    static ServerSpec of(String line) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches()) {
            throw new IllegalArgumentException("not the line of a server: " + line);
        }
        return new ServerSpec(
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

    ServerSpec at(String other) {
        return new ServerSpec(id, other, quorumPort, electionPort, role, clientAddress);
    }

    ServerSpec underOtherName() {
        return at(host.equals("localhost") ? "127.0.0.1" : "localhost");
    }

    ServerSpec withQuorumPort(int port) {
        return new ServerSpec(id, host, port, electionPort, role, clientAddress);
    }

    ServerSpec withElectionPort(int port) {
        return new ServerSpec(id, host, quorumPort, port, role, clientAddress);
    }

    /// With a new quorum port and a new election port.
    ServerSpec withNewPorts() {
        return withQuorumPort(Ports.reserve()).withElectionPort(Ports.reserve());
    }

    ServerSpec as(String other) {
        return new ServerSpec(id, host, quorumPort, electionPort, other, clientAddress);
    }

    ServerSpec withClientAddress(@Nullable String address) {
        return new ServerSpec(id, host, quorumPort, electionPort, role, address);
    }
}
