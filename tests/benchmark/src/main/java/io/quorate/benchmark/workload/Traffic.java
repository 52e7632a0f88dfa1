package io.quorate.benchmark.workload;

import io.quorate.benchmark.etcd.EtcdCall;
import io.quorate.benchmark.load.Creations;
import io.quorate.benchmark.load.LargeTree;
import io.quorate.benchmark.load.Repeated;
import io.quorate.benchmark.load.RequestSource;
import io.quorate.benchmark.load.Znodes;
import io.quorate.protocol.client.Request;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The requests of each client of a {@link SteadyLoad}. A client works below its own parent znode, and so reads only
/// its own writes. In a {@link LargeTree}, it reads or writes random znodes instead.
public enum Traffic {
    GET,
    SET,
    SET_10K,
    MIXED_90_10,
    CREATE;

    private static final int ZNODES_PER_CLIENT = 4;
    private static final int ONE_WRITE_IN = 10;

    /// The limit for all clients of a measurement together, so that the znodes fit in the heap of a fast server.
    private static final int MAX_CREATES = 400_000;

    /// The znodes to create before the measurement, the parent first.
    List<String> znodes(String parent) {
        List<String> children = Znodes.below(parent, this == CREATE ? 0 : ZNODES_PER_CLIENT);
        return Stream.concat(Stream.of(parent), children.stream()).toList();
    }

    RequestSource work(ClientLayout layout, int client, String parent) {
        int znodes = layout.spec().znodes();
        if (znodes > 0) {
            return this == GET ? LargeTree.get(znodes, client) : LargeTree.set(znodes, client, Integer.MAX_VALUE);
        }
        return this == CREATE
                ? new Creations(parent, Znodes.content(parent), MAX_CREATES / layout.clients())
                : new Repeated(cycle(parent));
    }

    /// The same requests for etcd.
    Iterator<EtcdCall> etcdWork(ClientLayout layout, String parent) {
        if (this == CREATE) {
            return EtcdCall.creations(parent, MAX_CREATES / layout.clients());
        }
        List<EtcdCall> calls = cycle(parent).stream()
                .map(each -> EtcdCall.like(each.request()))
                .toList();
        return Stream.iterate(0, i -> (i + 1) % calls.size()).map(calls::get).iterator();
    }

    /// The writes of a mixed load shift in each pass, to reach every znode.
    private List<Repeated.Exchange> cycle(String parent) {
        List<String> paths = Znodes.below(parent, ZNODES_PER_CLIENT);
        int bytes = this == SET_10K ? 10 << 10 : Znodes.CONTENT_BYTES;
        var cycle = new ArrayList<Repeated.Exchange>();
        for (int i = 0; i < paths.size() * (this == MIXED_90_10 ? ONE_WRITE_IN : 1); i++) {
            String path = paths.get(i % paths.size());
            boolean writes = this == MIXED_90_10 ? (i + i / paths.size()) % ONE_WRITE_IN == 0 : this != GET;
            cycle.add(writes ? Znodes.set(path, bytes) : Znodes.get(path));
        }
        return cycle;
    }

    /// Deletes the parent, and exactly the znodes that it should have after `work`.
    Stream<Request> cleanUp(String parent, RequestSource work) {
        List<String> children = work instanceof Creations creations
                ? IntStream.range(0, creations.created())
                        .mapToObj(creations::path)
                        .toList()
                : Znodes.below(parent, ZNODES_PER_CLIENT);
        return Stream.concat(Znodes.deleteAll(children), Stream.of(new Request.Delete(parent, -1)));
    }

    String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
