package io.quorate.replica;

import io.quorate.model.ServerId;
import java.util.List;

/// The servers that wait for a leader's history before they vote again.
///
/// @param reason this server's own state
/// @param servers the voters that are known to be rejoining, which may include this server, in ascending order
/// @param lacksQuorum whether the other voters are no quorum, so that only a recovery helps
public record Rejoining(Rejoin reason, List<ServerId> servers, boolean lacksQuorum) {
    public static final Rejoining NONE = new Rejoining(Rejoin.NONE, List.of(), false);

    public Rejoining {
        servers = List.copyOf(servers);
    }
}
