package io.quorate.benchmark.workload;

import io.quorate.benchmark.load.Repeated;
import io.quorate.benchmark.load.Work;
import io.quorate.benchmark.load.Znodes;
import java.util.List;

/// sync: after it, reads show all that was written before, wherever that was.
record Syncs() implements Traffic {
    @Override
    public String name() {
        return "sync";
    }

    @Override
    public List<String> znodes(String parent) {
        return List.of();
    }

    @Override
    public Work work(Place place) {
        return new Repeated(List.of(Znodes.sync(place.parent())));
    }

    /// Where the others are is what it is about.
    @Override
    public boolean needsTree() {
        return true;
    }
}
