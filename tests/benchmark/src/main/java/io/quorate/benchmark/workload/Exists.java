package io.quorate.benchmark.workload;

import io.quorate.benchmark.load.Repeated;
import io.quorate.benchmark.load.Work;
import io.quorate.benchmark.load.Znodes;
import java.util.List;

/// exists of a few znodes that do, in turn.
record Exists() implements Traffic {
    @Override
    public String name() {
        return "exists";
    }

    @Override
    public List<String> znodes(String parent) {
        return Znodes.below(parent, Gets.ZNODES);
    }

    @Override
    public Work work(Place place) {
        return new Repeated(znodes(place.parent()).stream().map(Znodes::exists).toList());
    }
}
