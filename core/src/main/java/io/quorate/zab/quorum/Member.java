package io.quorate.zab.quorum;

import io.quorate.model.ServerId;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One server of an ensemble, as defined by a `server.N` line.
///
/// @param addresses one or more alternative addresses of the server
/// @param clientAddress `host:port`, or null if the server's own configuration file sets the client port
/// @param secureClientAddress like `clientAddress`, for TLS clients
public record Member(
        ServerId server,
        List<PeerAddress> addresses,
        Role role,
        @Nullable String clientAddress,
        @Nullable String secureClientAddress) {
    /// Whether a server votes.
    public enum Role {
        PARTICIPANT,
        OBSERVER
    }

    public Member {
        addresses = List.copyOf(addresses);
    }

    /// Without an address for TLS clients.
    public Member(ServerId server, List<PeerAddress> addresses, Role role, @Nullable String clientAddress) {
        this(server, addresses, role, clientAddress, null);
    }

    public Member(
            ServerId server, String host, int quorumPort, int electionPort, Role role, @Nullable String clientAddress) {
        this(server, List.of(new PeerAddress(host, quorumPort, electionPort)), role, clientAddress, null);
    }

    /// The first address, for displays that show only one.
    public PeerAddress address() {
        return addresses.getFirst();
    }

    public boolean votes() {
        return role == Role.PARTICIPANT;
    }

    /// Whether the server line has a plain or a secure client address.
    public boolean hasClientAddress() {
        return clientAddress != null || secureClientAddress != null;
    }

    /// The right-hand side of the `server.N` line, with the role spelled out.
    public String specification() {
        String text = addresses.stream()
                        .sorted(Comparator.comparing(PeerAddress::host))
                        .map(PeerAddress::text)
                        .collect(Collectors.joining("|"))
                + (votes() ? ":participant" : ":observer");
        if (hasClientAddress()) {
            text += ";" + (clientAddress == null ? "" : clientAddress);
        }
        return secureClientAddress == null ? text : text + ";" + secureClientAddress;
    }

    /// Whether both members have the same quorum addresses, to which learners connect.
    public boolean leadsWhere(Member other) {
        return quorumAddresses().equals(other.quorumAddresses());
    }

    private List<String> quorumAddresses() {
        return addresses.stream()
                .map(address -> address.host() + ":" + address.quorumPort())
                .sorted()
                .toList();
    }
}
