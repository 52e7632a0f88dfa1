package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleFailure;
import io.quorate.benchmark.ensemble.Stage;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.harness.Mode;
import java.util.List;
import java.util.Locale;

/// The number of clients, and the servers that they connect to.
///
/// @param clients the number of connections, each with its own session
/// @param inFlight the requests in flight per connection
record Shape(Stage stage, int clients, int inFlight, Where where) {
    enum Where {
        LEADER,
        FOLLOWER,
        OBSERVER,
        /// Evenly over all servers.
        SPREAD;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Shape alone(int clients, int inFlight) {
        return new Shape(Stage.ALONE, clients, inFlight, Where.LEADER);
    }

    /// A copy with a tree of this size.
    Shape among(int znodes) {
        return new Shape(stage.with(znodes), clients, inFlight, where);
    }

    static Shape atLeader(int clients, int inFlight) {
        return new Shape(Stage.ENSEMBLE, clients, inFlight, Where.LEADER);
    }

    static Shape spread(int clients, int inFlight) {
        return new Shape(Stage.ENSEMBLE, clients, inFlight, Where.SPREAD);
    }

    List<Endpoint> servers(Ensemble ensemble) throws EnsembleFailure {
        return switch (where) {
            case LEADER -> List.of(ensemble.leader());
            case FOLLOWER -> List.of(ensemble.first(Mode.FOLLOWER));
            case OBSERVER -> List.of(ensemble.first(Mode.OBSERVER));
            case SPREAD -> ensemble.followersFirst();
        };
    }

    /// Whether the result depends on servers other than a nearby leader.
    boolean isSpread() {
        return where != Where.LEADER || stage.isFarApart();
    }

    /// The same clients on other servers.
    Shape on(Stage another, Where place) {
        return new Shape(another, clients, inFlight, place);
    }

    /// The suffix of the workload's name: `50x20`, `1`, `30x20-spread`.
    String suffix() {
        return clients
                + (inFlight == 1 ? "" : "x" + inFlight)
                + (where == Where.LEADER ? "" : "-" + where.text())
                + (stage.znodes() == 0 ? "" : "-of-" + stage.znodes());
    }

    String text() {
        String who = clients == 1 ? "1 client" : clients + " clients";
        String how = inFlight == 1 ? ", one at a time" : " with " + inFlight + " in flight each";
        String name = where == Where.OBSERVER ? "an observer" : where == Where.FOLLOWER ? "a follower" : "the leader";
        String place = stage.servers() == 1 ? "" : where == Where.SPREAD ? ", spread over the servers" : ", at " + name;
        return who + how + ", " + stage + place;
    }
}
