package io.quorate.benchmark.workload;

import io.quorate.benchmark.load.Repeated;
import io.quorate.benchmark.load.Work;
import io.quorate.benchmark.load.Znodes;
import java.util.List;
import java.util.stream.Stream;

/// create of an ephemeral znode and delete of it, in turns: two operations.
record Ephemerals() implements Traffic {
    @Override
    public String name() {
        return "ephemeral";
    }

    @Override
    public List<String> znodes(String parent) {
        return List.of();
    }

    @Override
    public Work work(Place place) {
        return new Repeated(
                Znodes.below(place.parent(), Gets.ZNODES).stream()
                        .flatMap(path -> Stream.of(Znodes.createEphemeral(path), Znodes.delete(path)))
                        .toList(),
                2);
    }
}
