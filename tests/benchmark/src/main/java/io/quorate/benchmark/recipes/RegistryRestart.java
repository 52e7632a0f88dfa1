package io.quorate.benchmark.recipes;

import io.quorate.benchmark.recipes.RecipeClient.Instance;
import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One service, of which a tenth of the instances restart at once while consumers watch it.
///
/// An instance that restarts unregisters, closes its session, opens a new one, and registers with a new id. It has a
/// session of its own, and so has each consumer. The other instances do nothing, and share sessions.
///
/// The time ends with the last change of any view. Listeners only note the time; the views are compared with the
/// truth by polling, so the comparison is not measured.
final class RegistryRestart implements Scenario {
    static final String WRONG_VIEW = "a wrong view";
    static final String WRONG_ZNODES = "wrong znodes";

    private static final String PARENT = RecipeClient.REGISTRY + "/" + RecipeClient.SERVICE;
    private static final int RESTARTING_ONE_IN = 10;
    private static final int INSTANCES_PER_SHARED_SESSION = 100;
    private static final long QUIET_NANOS = Duration.ofMillis(100).toNanos();

    private final RecipeClient.Connector connector;
    private final Client inspector;
    private final List<Instance> staying = new ArrayList<>();
    private final List<RecipeClient> stayingClients = new ArrayList<>();
    private final List<RecipeClient> restarting = new CopyOnWriteArrayList<>();
    private final List<Consumer> consumers = new ArrayList<>();

    static final class Consumer {
        volatile long changedAt = System.nanoTime();
        final Supplier<List<Instance>> view;

        Consumer(RecipeClient client) throws Exception {
            view = client.watch(() -> changedAt = System.nanoTime());
        }

        boolean sees(Set<Instance> truth) {
            List<Instance> instances = view.get();
            return instances.size() == truth.size()
                    && truth.containsAll(instances)
                    && new HashSet<>(instances).size() == truth.size();
        }
    }

    /// Returns when all views are right.
    ///
    /// @param server for reading the znodes directly
    RegistryRestart(RecipeClient.Connector connector, String server, int instances, int consumerCount)
            throws Exception {
        this.connector = connector;
        inspector = Client.open(ClientSettings.of(ConnectString.parse(server)), _ -> {});
        List<Instance> first = newInstances(0, instances / RESTARTING_ONE_IN);
        for (Instance instance : first) {
            restarting.add(connector.connect(restarting.size()));
            restarting.getLast().register(instance);
        }
        for (Instance instance : newInstances(first.size(), instances)) {
            if (staying.size() % INSTANCES_PER_SHARED_SESSION == 0) {
                stayingClients.add(connector.connect(stayingClients.size()));
            }
            stayingClients.getLast().register(instance);
            staying.add(instance);
        }
        for (int number = 0; number < consumerCount; number++) {
            stayingClients.add(connector.connect(number));
            consumers.add(new Consumer(stayingClients.getLast()));
        }
        awaitViews(truthWith(first));
    }

    /// The ids are UUIDs, which is Curator's default.
    private static List<Instance> newInstances(int from, int to) {
        var instances = new ArrayList<Instance>();
        for (int number = from; number < to; number++) {
            instances.add(
                    new Instance(UUID.randomUUID().toString(), "10.0." + number / 250 + "." + number % 250, 8080));
        }
        return instances;
    }

    private Set<Instance> truthWith(List<Instance> restarted) {
        return Stream.concat(staying.stream(), restarted.stream()).collect(Collectors.toSet());
    }

    @Override
    public Measurement measure(Duration ignored) throws Exception {
        List<Instance> restarted = newInstances(0, restarting.size());
        Set<Instance> truth = truthWith(restarted);
        var threads = new ClientThreads(restarting.size(), number -> {
            restarting.get(number).close();
            restarting.set(number, connector.connect(number));
            restarting.get(number).register(restarted.get(number));
        });
        long cpuBefore = Scenario.clientsCpuNanos();
        long start = System.nanoTime();
        threads.release();
        threads.await();
        awaitViews(truth);
        long cpuNanos = Scenario.clientsCpuNanos() - cpuBefore;
        Map<String, Long> errors = verify(truth);
        long nanos = lastChange() - start;
        return new Measurement(1, (double) nanos, cpuNanos, errors);
    }

    /// Compares the views only when none has changed for a while, so that polling takes no CPU time from the clients.
    private void awaitViews(Set<Instance> truth) {
        Eventually.holds(
                "all views are right",
                ClientThreads.TIMEOUT,
                () -> System.nanoTime() - lastChange() > QUIET_NANOS
                        && consumers.stream().allMatch(consumer -> consumer.sees(truth)));
    }

    private long lastChange() {
        return consumers.stream()
                .mapToLong(consumer -> consumer.changedAt)
                .max()
                .orElseThrow();
    }

    /// The views must have stayed right, and the server must agree with them.
    private Map<String, Long> verify(Set<Instance> truth) throws InterruptedException {
        long wrong = consumers.stream().filter(one -> !one.sees(truth)).count();
        if (wrong > 0) {
            return Map.of(WRONG_VIEW, wrong);
        }
        Client.await(inspector.sync(PARENT));
        List<String> ids = Client.await(inspector.getChildren(PARENT, false)).names();
        return Set.copyOf(ids).equals(truth.stream().map(Instance::id).collect(Collectors.toSet()))
                ? Map.of()
                : Map.of(WRONG_ZNODES, 1L);
    }

    @Override
    public void close() {
        ClientThreads.closeAll(
                Stream.concat(stayingClients.stream(), restarting.stream()).toList());
        inspector.close();
    }
}
