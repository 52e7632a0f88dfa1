package io.quorate.acceptance.addresses;

import io.quorate.harness.Ports;
import java.util.List;
import java.util.function.Function;

/// Changes of addresses and roles, each made with one `reconfig`.
enum Change {
    QUORUM_PORTS_OF_ALL(now -> now.all(place -> place.withQuorumPort(Ports.reserve()))),
    ELECTION_PORTS_OF_ALL(now -> now.all(place -> place.withElectionPort(Ports.reserve()))),
    BOTH_PORTS_OF_ALL(now -> now.all(Place::withNewPorts)),
    QUORUM_PORT_OF_THE_LEADER(now -> now.leader(place -> place.withQuorumPort(Ports.reserve()))),
    ELECTION_PORT_OF_THE_LEADER(now -> now.leader(place -> place.withElectionPort(Ports.reserve()))),
    BOTH_PORTS_OF_A_FOLLOWER(now -> now.follower(Place::withNewPorts)),

    QUORUM_PORTS_SWAPPED(now -> now.swapped((own, others) -> own.withQuorumPort(others.quorumPort()))),
    ELECTION_PORTS_SWAPPED(now -> now.swapped((own, others) -> own.withElectionPort(others.electionPort()))),
    /// Each server swaps its quorum port and its election port.
    QUORUM_PORTS_FOR_ELECTIONS(
            now -> now.all(place -> place.withQuorumPort(place.electionPort()).withElectionPort(place.quorumPort()))),

    HOSTS_OF_ALL(now -> now.all(Place::underOtherName)),
    HOST_OF_THE_LEADER(now -> now.leader(place -> place.at("127.0.0." + (10 + place.id())))),

    A_FOLLOWER_OBSERVES_ELSEWHERE(
            now -> now.follower(place -> place.withNewPorts().as("observer"))),
    ALL_VOTE_ELSEWHERE(now -> now.all(place -> place.withNewPorts().as("participant"))),
    THE_LEADER_OBSERVES_ELSEWHERE(
            now -> now.leader(place -> place.withNewPorts().as("observer"))),
    ALL_VOTE(now -> now.all(place -> place.as("participant"))),

    CLIENT_PORTS_OF_ALL(now -> now.all(place -> place.withClientAddress(now.vacantAddress(place)))),
    CLIENT_PORTS_SWAPPED(now -> now.swapped((own, others) -> own.withClientAddress(others.clientAddress()))),
    CLIENTS_AT_ALL_ADDRESSES(now -> now.all(place -> place.withClientAddress("0.0.0.0:" + place.clientPort()))),

    EVERYTHING(
            now -> now.all(place -> place.underOtherName().withNewPorts().withClientAddress(now.vacantAddress(place))));

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final Function<Situation, List<Place>> change;

    Change(Function<Situation, List<Place>> change) {
        this.change = change;
    }

    List<Place> of(Situation now) {
        return change.apply(now);
    }
}
