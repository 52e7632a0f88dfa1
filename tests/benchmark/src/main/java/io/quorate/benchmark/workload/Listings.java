package io.quorate.benchmark.workload;

import io.quorate.benchmark.load.Repeated;
import io.quorate.benchmark.load.Work;
import io.quorate.benchmark.load.Znodes;
import java.util.List;

/// getChildren of a znode that has a thousand.
record Listings() implements Traffic {
    @Override
    public String name() {
        return "children";
    }

    @Override
    public List<String> znodes(String parent) {
        return Znodes.below(parent, Znodes.MANY);
    }

    @Override
    public Work work(Place place) {
        return new Repeated(List.of(Znodes.listMany(place.parent())));
    }
}
