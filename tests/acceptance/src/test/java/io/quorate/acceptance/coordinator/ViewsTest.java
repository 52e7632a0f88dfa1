package io.quorate.acceptance.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Variants;
import io.quorate.client.Coordinator;
import io.quorate.client.Lease;
import io.quorate.client.Registration;
import io.quorate.client.Registry;
import io.quorate.client.ServiceInstance;
import io.quorate.client.View;
import io.quorate.client.ZnodeValue;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

/// Views of a znode and of a subtree.
@MethodSource("flavors")
final class ViewsTest extends OnBothServers {
    private static final ZnodeValue EMPTY = ZnodeValue.of("");
    private static final ZnodeValue ONE = ZnodeValue.of("1");
    private static final ZnodeValue TWO = ZnodeValue.of("2");

    /// ZooKeeper before 3.9 keeps one watch for a path and a session.
    static List<Flavor> flavors() {
        return Variants.of(List.of(Flavor.QUORATE), List.of(Flavor.APACHE, Flavor.APACHE_3_6));
    }

    private void put(String znode, ZnodeValue value) throws Exception {
        String _ = curator.create().orSetData().creatingParentsIfNeeded().forPath(znode, value.bytes());
    }

    private static <T> void await(View<T> view, T expected) {
        Eventually.holds("the view shows " + expected, () -> view.get().equals(expected) && !view.isStale());
    }

    @Test
    void viewsFollowZnodesBelowAChrootThroughAnExpiry() throws Exception {
        FaultyLink link = link();
        Coordinator coordinator = closing(builder(link.proxy.address() + path).connect());
        var znode = coordinator.watch("/a/b");
        var tree = coordinator.watchTree("/");
        assertThat(znode.get()).isEmpty();
        assertThat(tree.get()).isEmpty();

        put(path + "/a/b", ONE);
        await(znode, Optional.of(ONE));
        Eventually.holds("the tree follows", () -> tree.get().equals(Map.of("/", EMPTY, "/a", EMPTY, "/a/b", ONE)));
        link.cutAndEndSession();
        Eventually.holds("both are stale", () -> znode.isStale() && tree.isStale());
        curator.delete().forPath(path + "/a/b");
        put(path + "/a/c/d", TWO);
        link.proxy.heal();

        await(znode, Optional.empty());
        Eventually.holds("the tree is current", () -> !tree.isStale());
        assertThat(tree.get().keySet()).containsExactly("/", "/a", "/a/c", "/a/c/d");
        assertThat(tree.get()).isUnmodifiable();
    }

    @Test
    void theRootCanBeWatched() throws Exception {
        Coordinator coordinator = connect();
        assertThat(coordinator.watch("/").get()).isPresent();
        var tree = coordinator.watchTree("/");
        put(path, ONE);
        Eventually.holds("the tree follows", () -> ONE.equals(tree.get().get(path)));
        assertThat(tree.get()).containsKeys("/", "/zookeeper/quota");
    }

    @Test
    void aTreeShowsAMultiAtOnce() throws Exception {
        put(path, ONE);
        put(path + "/a", ONE);
        var tree = connect().watchTree(path);
        List<Set<ZnodeValue>> seen = new CopyOnWriteArrayList<>();
        tree.onChange(map -> seen.add(Set.copyOf(map.values())));

        var _ = curator.transaction()
                .forOperations(
                        curator.transactionOp().setData().forPath(path, TWO.bytes()),
                        curator.transactionOp().setData().forPath(path + "/a", TWO.bytes()));

        Eventually.holds("both have changed", () -> seen.contains(Set.of(TWO)));
        assertThat(seen).doesNotContain(Set.of(ONE, TWO));
    }

    @Test
    void viewsOfOnePathKeepEachOthersWatch() throws Exception {
        Coordinator coordinator = connect();
        var tree = coordinator.watchTree(path);
        var znode = coordinator.watch(path);
        coordinator.watch(path).close();
        put(path + "/a/b", ONE);
        Eventually.holds("the tree follows", () -> tree.get().size() == 3);

        tree.close();
        for (ZnodeValue value : List.of(ONE, TWO)) {
            put(path, value);
            await(znode, Optional.of(value));
        }
    }

    @Test
    void aViewAndARegistrationKeepEachOthersWatch() throws Exception {
        Coordinator coordinator = connect();
        String znode = path + "/s/a";
        Registry registry = coordinator.registry(path);
        var view = coordinator.watch(znode);
        for (int i = 0; i < 2; i++) {
            try (Registration _ = registry.register("s", ServiceInstance.of("a", "host", 1))) {
                Eventually.holds("the view has the instance", () -> view.get().isPresent());
            }
            await(view, Optional.empty());
        }

        Registration _ = registry.register("s", ServiceInstance.of("a", "host", 1));
        Eventually.holds("the view has the instance", () -> view.get().isPresent());
        view.close();
        assertThat(coordinator.lock(path + "/after-the-removal").holder()).isEmpty();
        curator.delete().forPath(znode);
        Eventually.holds("the instance is back", () -> curator.checkExists().forPath(znode) != null);
    }

    @Test
    @Tag("long")
    void largeZnodesOnASlowNetworkCostNoLease() throws Exception {
        for (int i = 0; i < 150; i++) {
            put(path + "/" + i, ZnodeValue.of(new byte[100_000]));
        }
        FaultyLink link = link();
        Coordinator coordinator = closing(builder(link.proxy.address())
                .sessionTimeout(Duration.ofSeconds(10))
                .connect());
        Lease lease = coordinator.lock(path + "-lock").acquire();
        link.proxy.throttle(1_000_000);

        assertThat(coordinator.watchTree(path).get()).hasSize(151);

        assertThat(lease.isValid()).isTrue();
        curator.delete().deletingChildrenIfNeeded().forPath(path);
    }
}
