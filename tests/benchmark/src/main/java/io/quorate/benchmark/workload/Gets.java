package io.quorate.benchmark.workload;

import io.quorate.benchmark.load.Repeated;
import io.quorate.benchmark.load.Work;
import io.quorate.benchmark.load.Znodes;
import java.util.List;

/// getData of 100 bytes, from a few znodes in turn.
record Gets() implements Traffic {
    static final int ZNODES = 4;

    @Override
    public String name() {
        return "get";
    }

    @Override
    public List<String> znodes(String parent) {
        return Znodes.below(parent, ZNODES);
    }

    @Override
    public Work work(Place place) {
        return new Repeated(znodes(place.parent()).stream().map(Znodes::get).toList());
    }
}
