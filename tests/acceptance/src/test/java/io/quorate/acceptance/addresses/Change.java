package io.quorate.acceptance.addresses;

import io.quorate.harness.Ports;
import java.util.List;
import java.util.function.Function;

/// Changes of addresses and roles, each made with one `reconfig`.
enum Change {
    QUORUM_PORTS_OF_ALL(now -> now.all(spec -> spec.withQuorumPort(Ports.reserve()))),
    ELECTION_PORTS_OF_ALL(now -> now.all(spec -> spec.withElectionPort(Ports.reserve()))),
    BOTH_PORTS_OF_ALL(now -> now.all(ServerSpec::withNewPorts)),
    QUORUM_PORT_OF_THE_LEADER(now -> now.leader(spec -> spec.withQuorumPort(Ports.reserve()))),
    ELECTION_PORT_OF_THE_LEADER(now -> now.leader(spec -> spec.withElectionPort(Ports.reserve()))),
    BOTH_PORTS_OF_A_FOLLOWER(now -> now.follower(ServerSpec::withNewPorts)),

    QUORUM_PORTS_SWAPPED(now -> now.swapped((own, others) -> own.withQuorumPort(others.quorumPort()))),
    ELECTION_PORTS_SWAPPED(now -> now.swapped((own, others) -> own.withElectionPort(others.electionPort()))),
    /// Each server swaps its quorum port and its election port.
    QUORUM_PORTS_FOR_ELECTIONS(
            now -> now.all(spec -> spec.withQuorumPort(spec.electionPort()).withElectionPort(spec.quorumPort()))),

    HOSTS_OF_ALL(now -> now.all(ServerSpec::underOtherName)),
    HOST_OF_THE_LEADER(now -> now.leader(spec -> spec.at("127.0.0." + (10 + spec.id())))),

    A_FOLLOWER_OBSERVES_ELSEWHERE(
            now -> now.follower(spec -> spec.withNewPorts().as("observer"))),
    ALL_VOTE_ELSEWHERE(now -> now.all(spec -> spec.withNewPorts().as("participant"))),
    THE_LEADER_OBSERVES_ELSEWHERE(now -> now.leader(spec -> spec.withNewPorts().as("observer"))),
    ALL_VOTE(now -> now.all(spec -> spec.as("participant"))),

    CLIENT_PORTS_OF_ALL(now -> now.all(spec -> spec.withClientAddress(now.vacantAddress(spec)))),
    CLIENT_PORTS_SWAPPED(now -> now.swapped((own, others) -> own.withClientAddress(others.clientAddress()))),
    CLIENTS_AT_ALL_ADDRESSES(now -> now.all(spec -> spec.withClientAddress("0.0.0.0:" + spec.clientPort()))),

    EVERYTHING(now -> now.all(spec -> spec.underOtherName().withNewPorts().withClientAddress(now.vacantAddress(spec))));

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final Function<Topology, List<ServerSpec>> change;

    Change(Function<Topology, List<ServerSpec>> change) {
        this.change = change;
    }

    List<ServerSpec> of(Topology now) {
        return change.apply(now);
    }
}
