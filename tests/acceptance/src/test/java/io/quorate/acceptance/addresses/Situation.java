package io.quorate.acceptance.addresses;

import java.util.List;
import java.util.function.UnaryOperator;

/// An ensemble before a change.
///
/// @param leader the leader's id
/// @param vacant for each server, an unused port that is in the clients' connect string
record Situation(List<Place> places, int leader, List<Integer> vacant) {
    List<Place> all(UnaryOperator<Place> change) {
        return places.stream().map(change).toList();
    }

    /// Changes only the leader.
    List<Place> leader(UnaryOperator<Place> change) {
        return all(place -> place.id() == leader ? change.apply(place) : place);
    }

    List<Place> follower(UnaryOperator<Place> change) {
        return all(place -> place.id() == follower().id() ? change.apply(place) : place);
    }

    /// The leader and a follower swap a value.
    List<Place> swapped(Exchange exchange) {
        Place one = places.stream()
                .filter(place -> place.id() == leader)
                .findFirst()
                .orElseThrow();
        Place other = follower();
        return all(place -> place.id() == one.id()
                ? exchange.taking(one, other)
                : place.id() == other.id() ? exchange.taking(other, one) : place);
    }

    interface Exchange {
        Place taking(Place own, Place others);
    }

    String vacantAddress(Place place) {
        return "127.0.0.1:" + vacant.get(places.indexOf(place));
    }

    /// A voting follower.
    private Place follower() {
        return places.stream()
                .filter(place -> place.id() != leader && place.role().equals("participant"))
                .findFirst()
                .orElseThrow();
    }
}
