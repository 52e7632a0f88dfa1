package io.quorate.benchmark.workload;

import io.quorate.benchmark.etcd.EtcdCall;
import io.quorate.benchmark.load.Repeated;
import io.quorate.benchmark.load.Repeated.Exchange;
import io.quorate.benchmark.load.RequestSource;
import io.quorate.benchmark.load.Znodes;
import io.quorate.protocol.client.Request;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Traffic in which each client repeats a fixed list of requests.
///
/// @param children the number of znodes to create below each client's parent
/// @param workBelow returns a client's requests, given its parent
record CyclicTraffic(String name, int children, boolean needsTree, Function<String, Repeated> workBelow)
        implements Traffic {
    private static final int FEW = 4;
    private static final int SETS_PER_MULTI = 10;

    static final Traffic GET = toEach("get", Znodes::get);
    static final Traffic EXISTS = toEach("exists", Znodes::exists);
    static final Traffic SET = toEach("set", Znodes::set);
    static final Traffic CHILDREN = of("children", Znodes.MANY, parent -> Stream.of(Znodes.listMany(parent)));
    static final Traffic MULTI =
            of("multi", SETS_PER_MULTI, parent -> Stream.of(Znodes.setAll(Znodes.below(parent, SETS_PER_MULTI))));
    static final Traffic SYNC =
            new CyclicTraffic("sync", 0, true, parent -> new Repeated(List.of(Znodes.sync(parent))));

    /// Creates an ephemeral znode and deletes it, which counts as two operations.
    static final Traffic EPHEMERAL = new CyclicTraffic("ephemeral", 0, false, parent -> {
        Stream<Exchange> pairs = Znodes.below(parent, FEW).stream()
                .flatMap(path -> Stream.of(Znodes.createEphemeral(path), Znodes.delete(path)));
        return new Repeated(pairs.toList(), 2);
    });

    /// setData with larger values than the usual 100 bytes.
    static Traffic setKib(int kib) {
        return toEach("set-" + kib + "k", path -> Znodes.set(path, kib << 10));
    }

    /// getData, with a setData as every `oneWriteIn`th request. The writes shift in each pass, to reach every znode.
    static Traffic mixed(int oneWriteIn) {
        int writePercent = 100 / oneWriteIn;
        return of("mixed-" + (100 - writePercent) + "-" + writePercent, FEW, parent -> {
            List<String> paths = Znodes.below(parent, FEW);
            return IntStream.range(0, FEW * oneWriteIn).mapToObj(i -> {
                String path = paths.get(i % FEW);
                return (i + i / FEW) % oneWriteIn == 0 ? Znodes.set(path) : Znodes.get(path);
            });
        });
    }

    private static Traffic toEach(String name, Function<String, Exchange> request) {
        return of(name, FEW, parent -> Znodes.below(parent, FEW).stream().map(request));
    }

    private static Traffic of(String name, int children, Function<String, Stream<Exchange>> requests) {
        return new CyclicTraffic(
                name,
                children,
                false,
                parent -> new Repeated(requests.apply(parent).toList()));
    }

    @Override
    public List<String> znodes(String parent) {
        return Znodes.below(parent, children);
    }

    @Override
    public RequestSource work(Place place) {
        return workBelow.apply(place.parent());
    }

    @Override
    public Optional<Iterator<EtcdCall>> etcdWork(Place place) {
        List<Request> requests = workBelow.apply(place.parent()).requests();
        List<EtcdCall> calls = requests.stream()
                .flatMap(request -> EtcdCall.like(request).stream())
                .toList();
        return calls.size() < requests.size()
                ? Optional.empty()
                : Optional.of(Stream.iterate(0, i -> (i + 1) % calls.size())
                        .map(calls::get)
                        .iterator());
    }
}
