package io.quorate.acceptance.addresses;

import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/// An ensemble before a change.
///
/// @param leader the leader's id
/// @param vacant for each server, an unused port that is in the clients' connect string
record Topology(List<ServerSpec> specs, int leader, List<Integer> vacant) {
    List<ServerSpec> all(UnaryOperator<ServerSpec> change) {
        return specs.stream().map(change).toList();
    }

    /// Changes only the leader.
    List<ServerSpec> leader(UnaryOperator<ServerSpec> change) {
        return all(spec -> spec.id() == leader ? change.apply(spec) : spec);
    }

    List<ServerSpec> follower(UnaryOperator<ServerSpec> change) {
        return all(spec -> spec.id() == follower().id() ? change.apply(spec) : spec);
    }

    /// The leader and a follower swap a value.
    List<ServerSpec> swapped(BinaryOperator<ServerSpec> exchange) {
        ServerSpec one =
                specs.stream().filter(spec -> spec.id() == leader).findFirst().orElseThrow();
        ServerSpec other = follower();
        return all(spec -> spec.id() == one.id()
                ? exchange.apply(one, other)
                : spec.id() == other.id() ? exchange.apply(other, one) : spec);
    }

    String vacantAddress(ServerSpec spec) {
        return "127.0.0.1:" + vacant.get(specs.indexOf(spec));
    }

    /// A voting follower.
    private ServerSpec follower() {
        return specs.stream()
                .filter(spec -> spec.id() != leader && spec.role().equals("participant"))
                .findFirst()
                .orElseThrow();
    }
}
