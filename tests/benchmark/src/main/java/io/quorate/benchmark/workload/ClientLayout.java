package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.load.Endpoint;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/// The number of clients, and the servers that they connect to.
///
/// @param clients the number of connections, each with its own session
/// @param inFlight the requests in flight per connection
public record ClientLayout(EnsembleSpec spec, int clients, int inFlight, Placement placement) {
    public enum Placement {
        LEADER("at the leader"),
        FOLLOWER("at a follower"),
        SPREAD("spread over the servers");

        private final String text;

        Placement(String text) {
            this.text = text;
        }
    }

    /// Other clients at the same servers.
    ClientLayout with(int otherClients, int otherInFlight) {
        return new ClientLayout(spec, otherClients, otherInFlight, placement);
    }

    List<Endpoint> servers(Ensemble ensemble) throws IOException {
        List<Endpoint> servers = ensemble.followersFirst();
        return switch (placement) {
            case LEADER -> List.of(servers.getLast());
            case FOLLOWER -> List.of(servers.getFirst());
            case SPREAD -> servers;
        };
    }

    /// The paths of the clients' parent znodes.
    List<String> parents(String prefix) {
        return IntStream.range(0, clients).mapToObj(client -> prefix + client).toList();
    }

    String text() {
        String who = clients == 1 ? "1 client" : clients + " clients";
        String how = inFlight == 1 ? ", one at a time" : " with " + inFlight + " in flight each";
        return who + how + ", " + spec + (spec.servers() == 1 ? "" : ", " + placement.text);
    }
}
