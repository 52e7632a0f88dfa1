package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleFailure;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.harness.Mode;
import java.util.List;
import java.util.Locale;

/// The number of clients, and the servers that they connect to.
///
/// @param clients the number of connections, each with its own session
/// @param inFlight the requests in flight per connection
record ClientLayout(EnsembleSpec spec, int clients, int inFlight, Placement placement) {
    enum Placement {
        LEADER,
        FOLLOWER,
        OBSERVER,
        /// Evenly over all servers.
        SPREAD;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static ClientLayout standalone(int clients, int inFlight) {
        return new ClientLayout(EnsembleSpec.STANDALONE, clients, inFlight, Placement.LEADER);
    }

    /// A copy with a tree of this size.
    ClientLayout withTree(int znodes) {
        return new ClientLayout(spec.sizedFor(znodes), clients, inFlight, placement);
    }

    /// A copy whose servers start the threads for this many processors.
    ClientLayout withProcessors(int count) {
        return new ClientLayout(spec.withProcessors(count), clients, inFlight, placement);
    }

    static ClientLayout atLeader(int clients, int inFlight) {
        return new ClientLayout(EnsembleSpec.ENSEMBLE, clients, inFlight, Placement.LEADER);
    }

    static ClientLayout spread(int clients, int inFlight) {
        return new ClientLayout(EnsembleSpec.ENSEMBLE, clients, inFlight, Placement.SPREAD);
    }

    List<Endpoint> servers(Ensemble ensemble) throws EnsembleFailure {
        return switch (placement) {
            case LEADER -> List.of(ensemble.leader());
            case FOLLOWER -> List.of(ensemble.first(Mode.FOLLOWER));
            case OBSERVER -> List.of(ensemble.first(Mode.OBSERVER));
            case SPREAD -> ensemble.followersFirst();
        };
    }

    /// The same clients on other servers.
    ClientLayout on(EnsembleSpec another, Placement place) {
        return new ClientLayout(another, clients, inFlight, place);
    }

    /// The suffix of the workload's name: `50x20`, `1`, `30x20-spread`.
    String suffix() {
        return clients
                + (inFlight == 1 ? "" : "x" + inFlight)
                + (placement == Placement.LEADER ? "" : "-" + placement.text())
                + (spec.znodes() == 0 ? "" : "-of-" + spec.znodes());
    }

    String text() {
        String who = clients == 1 ? "1 client" : clients + " clients";
        String how = inFlight == 1 ? ", one at a time" : " with " + inFlight + " in flight each";
        String name = placement == Placement.OBSERVER
                ? "an observer"
                : placement == Placement.FOLLOWER ? "a follower" : "the leader";
        String place =
                spec.servers() == 1 ? "" : placement == Placement.SPREAD ? ", spread over the servers" : ", at " + name;
        return who + how + ", " + spec + place;
    }
}
