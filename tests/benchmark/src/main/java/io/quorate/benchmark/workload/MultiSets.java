package io.quorate.benchmark.workload;

import io.quorate.benchmark.load.Repeated;
import io.quorate.benchmark.load.Work;
import io.quorate.benchmark.load.Znodes;
import java.util.List;

/// multi of ten setData.
record MultiSets() implements Traffic {
    private static final int SETS = 10;

    @Override
    public String name() {
        return "multi";
    }

    @Override
    public List<String> znodes(String parent) {
        return Znodes.below(parent, SETS);
    }

    @Override
    public Work work(Place place) {
        return new Repeated(List.of(Znodes.setAll(znodes(place.parent()))));
    }
}
