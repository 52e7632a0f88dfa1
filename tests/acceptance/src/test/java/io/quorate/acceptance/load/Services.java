package io.quorate.acceptance.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Coordinator;
import io.quorate.client.Registration;
import io.quorate.client.RequestException;
import io.quorate.client.ServiceInstance;
import io.quorate.client.View;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/// A registry whose instances come and go. The fragile client has one instance all the time, and both clients have a
/// view.
final class Services implements Activity {
    private static final String ROOT = "/services";
    private static final String SERVICE = "orders";
    private static final String FRAGILE = "fragile";
    private static final int INSTANCES = 10;

    private final Coordinator steady;
    private final View<List<ServiceInstance>> steadyView;
    private final View<List<ServiceInstance>> fragileView;
    private final SequencedMap<String, Registration> registered = new LinkedHashMap<>();
    private int count;

    Services(Coordinator steady, Coordinator fragile) throws InterruptedException {
        this.steady = steady;
        Registration _ = fragile.registry(ROOT).register(SERVICE, instance(FRAGILE));
        steadyView = steady.registry(ROOT).watch(SERVICE);
        fragileView = fragile.registry(ROOT).watch(SERVICE);
    }

    private static ServiceInstance instance(String id) {
        return ServiceInstance.of(id, "orders.example", 8080);
    }

    private static List<String> ids(View<List<ServiceInstance>> view) {
        return view.get().stream().map(ServiceInstance::id).toList();
    }

    @Override
    public List<Task> tasks() {
        return List.of(new Task("provider", Duration.ofMillis(400), this::replaceInstance));
    }

    private void replaceInstance() throws InterruptedException {
        String id = "instance-" + count++;
        while (!registered.containsKey(id)) {
            try {
                registered.put(id, steady.registry(ROOT).register(SERVICE, instance(id)));
            } catch (RequestException e) {
                if (!Session.isTransient(Code.get(e.code()))) {
                    throw e;
                }
            }
        }
        if (registered.size() > INSTANCES) {
            registered.pollFirstEntry().getValue().close();
        }
    }

    /// Blocks until the instance of the fragile client is gone, and its own view is marked as stale.
    void awaitLossOfFragileClient() {
        Eventually.holds(
                "the instance of a lost client leaves the view",
                () -> !ids(steadyView).contains(FRAGILE));
        Eventually.holds("the view of a lost client is stale", fragileView::isStale);
    }

    @Override
    public void assertSettled(ZooKeeper reader) throws Exception {
        var expected = new ArrayList<>(registered.keySet());
        expected.add(FRAGILE);
        assertThat(reader.getChildren(ROOT + "/" + SERVICE, false))
                .as("the znodes of the instances")
                .containsExactlyInAnyOrderElementsOf(expected);
        for (View<List<ServiceInstance>> view : List.of(steadyView, fragileView)) {
            assertThat(view.isStale()).as("a view is stale").isFalse();
            assertThat(ids(view)).as("a view").containsExactlyInAnyOrderElementsOf(expected);
        }
    }
}
