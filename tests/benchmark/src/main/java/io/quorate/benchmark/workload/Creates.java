package io.quorate.benchmark.workload;

import io.quorate.benchmark.etcd.EtcdCall;
import io.quorate.benchmark.load.Creations;
import io.quorate.benchmark.load.RequestSource;
import io.quorate.benchmark.load.Znodes;
import io.quorate.protocol.client.Request;
import java.util.Iterator;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// create of znodes with 100 bytes, each client below its own parent.
record Creates() implements Traffic {
    /// The limit for all clients of a measurement together, so that the znodes fit in the heap of a fast server.
    private static final int MAX_ZNODES = 400_000;

    @Override
    public String name() {
        return "create";
    }

    @Override
    public RequestSource work(Place place) {
        return new Creations(place.parent(), Znodes.content(place.parent()), MAX_ZNODES / place.clients());
    }

    @Override
    public Optional<Iterator<EtcdCall>> etcdWork(Place place) {
        return Optional.of(EtcdCall.creations(place.parent(), MAX_ZNODES / place.clients()));
    }

    @Override
    public Stream<Request> undo(RequestSource work) {
        var creations = (Creations) work;
        return Znodes.deleteAll(IntStream.range(0, creations.created())
                .mapToObj(creations::path)
                .toList());
    }
}
