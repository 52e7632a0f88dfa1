package io.quorate.zab.quorum;

import io.quorate.model.HostPort;

/// An address at which other servers reach a server: a host with its quorum port and election port.
///
/// @param host a name or an IP address as configured, without brackets
public record PeerAddress(String host, int quorumPort, int electionPort) {
    /// `host:quorumPort:electionPort`, with an IPv6 address in brackets.
    public String text() {
        return new HostPort(host, quorumPort) + ":" + electionPort;
    }
}
