package io.quorate.benchmark.workload;

import io.quorate.benchmark.load.LargeTree;
import io.quorate.benchmark.load.RequestSource;

/// getData or setData of random znodes of a large tree.
///
/// @param used requests go to this many znodes, the first ones of the tree
record RandomAccess(boolean writes, int znodes, int used) implements Traffic {
    @Override
    public String name() {
        return (writes ? "set" : "get") + (used < znodes ? "-hot" : "");
    }

    @Override
    public RequestSource work(Place place) {
        return writes ? LargeTree.set(used, place.client()) : LargeTree.get(used, place.client());
    }

    @Override
    public boolean needsTree() {
        return true;
    }
}
