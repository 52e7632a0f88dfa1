package io.quorate.benchmark.workload;

import io.quorate.benchmark.load.LargeTree;
import io.quorate.benchmark.load.Work;
import java.util.List;

/// getData or setData all over the znodes that are there from the start.
///
/// @param used how many of them are asked for: the first ones
record Scattered(boolean writes, int znodes, int used) implements Traffic {
    @Override
    public String name() {
        return (writes ? "set" : "get") + (used < znodes ? "-hot" : "");
    }

    @Override
    public List<String> znodes(String parent) {
        return List.of();
    }

    @Override
    public Work work(Place place) {
        return writes ? LargeTree.set(used, place.client()) : LargeTree.get(used, place.client());
    }

    @Override
    public boolean needsTree() {
        return true;
    }
}
