package io.quorate.benchmark.workload;

import io.quorate.benchmark.load.Repeated;
import io.quorate.benchmark.load.Work;
import io.quorate.benchmark.load.Znodes;
import java.util.List;
import java.util.stream.IntStream;

/// getData, and in between, evenly, setData of the same znodes.
///
/// @param oneWriteIn how many requests: of ten, one writes
record Mixed(int oneWriteIn) implements Traffic {
    @Override
    public String name() {
        int writes = 100 / oneWriteIn;
        return "mixed-" + (100 - writes) + "-" + writes;
    }

    @Override
    public List<String> znodes(String parent) {
        return Znodes.below(parent, Gets.ZNODES);
    }

    @Override
    public Work work(Place place) {
        List<String> znodes = znodes(place.parent());
        // Round by round the writes move on, so that each znode is written.
        return new Repeated(IntStream.range(0, znodes.size() * oneWriteIn)
                .mapToObj(i -> {
                    String znode = znodes.get(i % znodes.size());
                    return (i + i / znodes.size()) % oneWriteIn == 0 ? Znodes.set(znode) : Znodes.get(znode);
                })
                .toList());
    }
}
