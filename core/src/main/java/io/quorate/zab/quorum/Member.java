package io.quorate.zab.quorum;

import io.quorate.model.ServerId;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// One server of an ensemble, as a `server.N` line names it.
///
/// @param addresses one or more, each of which leads to this server
/// @param clientAddress `host:port`, or null when the server's own file says where clients connect
/// @param secureClientAddress the same for clients with TLS
public record Member(
        ServerId server,
        List<PeerAddress> addresses,
        Role role,
        @Nullable String clientAddress,
        @Nullable String secureClientAddress) {
    /// Whether a server has a say.
    public enum Role {
        PARTICIPANT,
        OBSERVER
    }

    public Member {
        addresses = List.copyOf(addresses);
    }

    /// Without an address for clients with TLS.
    public Member(ServerId server, List<PeerAddress> addresses, Role role, @Nullable String clientAddress) {
        this(server, addresses, role, clientAddress, null);
    }

    public Member(
            ServerId server, String host, int quorumPort, int electionPort, Role role, @Nullable String clientAddress) {
        this(server, List.of(new PeerAddress(host, quorumPort, electionPort)), role, clientAddress, null);
    }

    /// The first of its addresses: what there is to show where only one can be shown.
    public PeerAddress address() {
        return addresses.getFirst();
    }

    public boolean votes() {
        return role == Role.PARTICIPANT;
    }

    /// Whether its line says where clients connect, with TLS or without.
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

    /// Whether learners find both of them, as leaders, in the same place.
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
