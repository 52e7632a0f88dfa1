package io.quorate.benchmark.workload;

import io.quorate.benchmark.load.Locking;
import io.quorate.benchmark.load.RequestSource;

/// The lock recipe, with five clients per lock.
record Locks() implements Traffic {
    private static final int CLIENTS_PER_LOCK = 5;

    @Override
    public String name() {
        return "lock";
    }

    @Override
    public RequestSource work(Place place) {
        return new Locking(place.parentOf(place.client() - place.client() % CLIENTS_PER_LOCK));
    }

    @Override
    public int maxInFlight() {
        return 1;
    }
}
