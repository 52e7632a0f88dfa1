package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleFailure;
import io.quorate.benchmark.ensemble.Stage;
import io.quorate.benchmark.load.Endpoint;
import java.util.List;
import java.util.Locale;

/// How many clients there are, and where.
///
/// @param clients connections, each with its session
/// @param inFlight requests of each connection that have no reply yet
/// @param where they are connected
record Shape(Stage stage, int clients, int inFlight, Where where) {
    enum Where {
        LEADER,
        FOLLOWER,
        OBSERVER,
        /// Over all servers.
        SPREAD;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Shape alone(int clients, int inFlight) {
        return new Shape(Stage.ALONE, clients, inFlight, Where.LEADER);
    }

    /// Among so many znodes.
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
            case FOLLOWER, OBSERVER -> List.of(ensemble.first(where.text()));
            case SPREAD -> ensemble.followersFirst();
        };
    }

    /// Whether it takes more than a leader.
    boolean isSpread() {
        return where != Where.LEADER || stage.isFarApart();
    }

    /// The same clients on other servers.
    Shape on(Stage another, Where place) {
        return new Shape(another, clients, inFlight, place);
    }

    /// Behind the name of a traffic: `50x20`, `1`, `30x20-spread`.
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
