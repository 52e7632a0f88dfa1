package io.quorate.benchmark.workload;

import io.quorate.benchmark.load.Repeated;
import io.quorate.benchmark.load.Work;
import io.quorate.benchmark.load.Znodes;
import java.util.List;

/// setData, to a few znodes in turn.
///
/// @param kilobytes of data each; 0 for the usual 100 bytes
record Sets(int kilobytes) implements Traffic {
    static final Sets SMALL = new Sets(0);

    @Override
    public String name() {
        return kilobytes == 0 ? "set" : "set-" + kilobytes + "k";
    }

    @Override
    public List<String> znodes(String parent) {
        return Znodes.below(parent, Gets.ZNODES);
    }

    @Override
    public Work work(Place place) {
        int bytes = kilobytes == 0 ? Znodes.CONTENT_BYTES : kilobytes << 10;
        return new Repeated(znodes(place.parent()).stream()
                .map(znode -> Znodes.set(znode, bytes))
                .toList());
    }
}
