package io.quorate.benchmark.survey;

import static io.quorate.benchmark.survey.Fixture.check;
import static io.quorate.benchmark.survey.Fixture.data;
import static io.quorate.benchmark.survey.Fixture.once;
import static io.quorate.benchmark.survey.Fixture.times;

import io.quorate.benchmark.load.Znodes;
import io.quorate.benchmark.recipes.RecipeClient.Instance;
import io.quorate.benchmark.survey.ClientLibrary.Cache;
import io.quorate.benchmark.survey.ClientLibrary.Exclusion;
import io.quorate.benchmark.survey.Feature.Measure;
import io.quorate.benchmark.survey.Feature.Operation;
import io.quorate.benchmark.survey.Feature.Size;
import io.quorate.client.CreateMode;
import io.quorate.protocol.client.Request;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Quorate's client beside Curator, each with the server of its own product. Both run in the survey's JVM.
final class ClientFeatures {
    private static final Size BYTES = new Size(100, "bytes");
    private static final Size MANY_BYTES = new Size(50_000, "bytes");
    private static final Size ZNODES = new Size(100, "znodes");

    /// The turns of each contender between two starts of all threads.
    private static final int TURNS = 3;

    @FunctionalInterface
    private interface Use {
        Operation prepare(Fixture f, ClientLibrary client) throws Exception;
    }

    private ClientFeatures() {}

    static Stream<Feature> all() {
        return Stream.of(OperationFeatures.withTls(transfers()), znodes(), views(), recipes())
                .flatMap(features -> features);
    }

    private static Stream<Feature> transfers() {
        return Stream.of(
                client("connect", new Size(2, "reads"), (f, _) -> {
                    String path = f.znode(1);
                    return once(() -> {
                        ClientLibrary client = ClientLibrary.connect(f.target);
                        try (var _ = client.recipes()) {
                            for (int i = 0; i < f.size; i++) {
                                check(client.get(path).length == 1, path);
                            }
                        }
                    });
                }),
                client("get", BYTES, ClientFeatures::get),
                client("get-large", MANY_BYTES, ClientFeatures::get),
                client("set", BYTES, ClientFeatures::set),
                client("set-large", MANY_BYTES, ClientFeatures::set));
    }

    private static Stream<Feature> znodes() {
        return Stream.of(
                client("create", BYTES, (f, client) -> {
                    var number = new AtomicInteger();
                    byte[] data = data(f.size);
                    return once(() -> client.create(f.root + "/" + number.incrementAndGet(), data));
                }),
                client("children", ZNODES, (f, client) -> {
                    f.children(f.size);
                    return once(() -> check(client.children(f.root).size() == f.size, f.root));
                }),
                client("transaction", new Size(10, "operations"), (f, client) -> {
                    List<String> paths = f.children(f.size);
                    byte[] data = data(Znodes.CONTENT_BYTES);
                    return once(() -> client.setAll(paths, data));
                }),
                client("update", BYTES, (f, client) -> {
                    String path = f.znode(f.size);
                    var number = new AtomicInteger(numberIn(data(f.size)));
                    return once(() -> {
                        int next = numberIn(client.update(path, old -> numbered(old, numberIn(old) + 1)));
                        check(next == number.incrementAndGet(), next);
                    });
                }),
                client("delete-tree", new Size(5, "znodes"), (f, client) -> {
                    String tree = f.root + "/tree";
                    Request create = f.createTree(tree);
                    return once(() -> {
                        f.unmeasuredInThisThread(() -> f.session.call(create));
                        client.deleteTree(tree);
                    });
                }));
    }

    private static Stream<Feature> views() {
        return Stream.of(
                client("view-znode", BYTES, (f, client) -> {
                    String path = f.znode(f.size);
                    var seen = new LinkedBlockingQueue<byte[]>();
                    f.own(client.watchZnode(path, seen::add).view());
                    return changing(f, path, f.size, seen);
                }),
                client("view-tree", ZNODES, (f, client) -> {
                    String path = f.children(f.size).getLast();
                    var seen = new LinkedBlockingQueue<byte[]>();
                    f.own(client.watchTree(f.root, path, seen::add).view());
                    return changing(f, path, Znodes.CONTENT_BYTES, seen);
                }),
                client("view-load", ZNODES, (f, client) -> {
                    f.children(f.size);
                    return once(() -> {
                        Cache cache = client.watchTree(f.root, f.root, _ -> {});
                        cache.view().close();
                        // The tree includes its root.
                        check(cache.size() == f.size + 1, cache.size());
                    });
                }));
    }

    private static Stream<Feature> recipes() {
        return Stream.concat(
                Stream.of(Exclusion.values())
                        .map(recipe -> client(
                                recipe.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                                new Size(1, "threads"),
                                (f, client) -> contest(f, client, recipe))),
                Stream.of(
                        client("election-candidates", new Size(3, "candidates"), (f, client) -> {
                            // The znodes of Curator's LeaderLatch, which both libraries read.
                            f.session.call(times(
                                    f.size,
                                    _ -> Fixture.create(
                                            f.root + "/_c_" + UUID.randomUUID() + "-latch-",
                                            0,
                                            CreateMode.EPHEMERAL_SEQUENTIAL)));
                            return once(() -> check(client.candidates(f.root).size() == f.size, f.root));
                        }),
                        client("registry", new Size(10, "instances"), ClientFeatures::registry)));
    }

    private static Feature client(String name, Size size, Use use) {
        return new Feature("client-" + name, size, Measure.CLIENT_CPU, Setup.PLAIN, f -> {
            ClientLibrary client = ClientLibrary.connect(f.target);
            f.own(client.recipes());
            return use.prepare(f, client);
        });
    }

    private static Operation get(Fixture f, ClientLibrary client) throws Exception {
        String path = f.znode(f.size);
        byte[] data = data(f.size);
        return once(() -> check(Arrays.equals(client.get(path), data), path));
    }

    private static Operation set(Fixture f, ClientLibrary client) throws Exception {
        String path = f.znode(0);
        byte[] data = data(f.size);
        f.own(() -> check(Arrays.equals(client.get(path), data), path));
        return once(() -> client.set(path, data));
    }

    /// Another session changes the znode, and the view's listener gets the data.
    private static Operation changing(Fixture f, String path, int bytes, BlockingQueue<byte[]> seen) {
        var number = new AtomicInteger();
        return once(() -> f.unmeasuredInThisThread(() -> {
            byte[] data = numbered(data(bytes), number.incrementAndGet());
            f.session.call(new Request.SetData(path, data, -1));
            for (byte[] next = null; !Arrays.equals(next, data); ) {
                next = seen.poll(Session.REPLY_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
                check(next != null, "no change of " + path);
            }
        }));
    }

    /// The threads share one session. One operation acquires and releases.
    private static Operation contest(Fixture f, ClientLibrary client, Exclusion recipe) {
        ExecutorService threads = Executors.newFixedThreadPool(
                f.size, Thread.ofPlatform().daemon().factory());
        f.own(threads::shutdownNow);
        var holders = new AtomicInteger();
        var maxHolders = new AtomicInteger();
        Callable<Integer> contender = () -> {
            for (int turn = 0; turn < TURNS; turn++) {
                client.hold(recipe, f.root + "/recipe", () -> {
                    maxHolders.accumulateAndGet(holders.incrementAndGet(), Math::max);
                    // Gives a second holder time to show.
                    LockSupport.parkNanos(f.size == 1 ? 0 : 100_000);
                    holders.decrementAndGet();
                });
            }
            return TURNS;
        };
        return () -> {
            int operations = 0;
            for (Future<Integer> done : times(f.size, _ -> threads.submit(contender))) {
                operations += await(done);
            }
            check(maxHolders.get() <= recipe.maxHolders(), maxHolders + " holders");
            return operations;
        };
    }

    /// One operation registers an instance and removes it, and the same client's view shows both changes.
    private static Operation registry(Fixture f, ClientLibrary client) throws Exception {
        for (int i = 0; i < f.size; i++) {
            client.recipes().register(new Instance("instance-" + i, "10.0.0.1", 8000 + i));
        }
        var changes = new Semaphore(0);
        Supplier<List<Instance>> view = client.recipes().watch(changes::release);
        return once(() -> {
            try (var _ = client.recipes().register(new Instance("new", "10.0.0.2", 8000))) {
                awaitSize(view, f.size + 1, changes);
            }
            awaitSize(view, f.size, changes);
        });
    }

    private static void awaitSize(Supplier<List<Instance>> view, int size, Semaphore changes) throws Exception {
        do {
            check(changes.tryAcquire(Session.REPLY_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS), "no change of the service");
            changes.drainPermits();
        } while (view.get().size() != size);
    }

    static <T> T await(Future<T> result) throws Exception {
        return result.get(Session.REPLY_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private static int numberIn(byte[] data) {
        return ByteBuffer.wrap(data).getInt();
    }

    private static byte[] numbered(byte[] data, int number) {
        return ByteBuffer.wrap(data.clone()).putInt(number).array();
    }
}
