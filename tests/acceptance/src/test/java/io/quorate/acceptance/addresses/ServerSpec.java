package io.quorate.acceptance.addresses;

import io.quorate.acceptance.harness.Member;
import io.quorate.harness.Ports;
import java.util.List;

/// A server's line in the configuration.
///
/// @param clientAddress `host:port`
record ServerSpec(int id, String host, int quorumPort, int electionPort, String role, String clientAddress) {

    static ServerSpec of(Member member) {
        int quorumPort = Integer.parseInt(member.specification("participant").split(":", -1)[1]);
        return new ServerSpec(
                member.id(), "127.0.0.1", quorumPort, member.electionPort(), "participant", member.address());
    }

    String line() {
        return "server.%d=%s:%d:%d:%s;%s".formatted(id, host, quorumPort, electionPort, role, clientAddress);
    }

    int clientPort() {
        return Integer.parseInt(clientAddress.substring(clientAddress.lastIndexOf(':') + 1));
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

    ServerSpec withClientAddress(String address) {
        return new ServerSpec(id, host, quorumPort, electionPort, role, address);
    }
}
