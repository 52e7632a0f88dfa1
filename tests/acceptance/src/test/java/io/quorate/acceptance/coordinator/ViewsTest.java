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
import io.quorate.client.ZnodeChange;
import io.quorate.client.ZnodeChange.Kind;
import io.quorate.client.ZnodeValue;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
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
    void aTreeShowsEachMultiOfABurstAtOnce() throws Exception {
        put(path, EMPTY);
        put(path + "/a", EMPTY);
        var tree = connect().watchTree(path);
        List<Set<ZnodeValue>> seen = new CopyOnWriteArrayList<>();
        tree.onUpdate(update -> {
            if (!update.isStale()) {
                seen.add(Set.copyOf(update.value().values()));
            }
        });

        for (int i = 1; i <= 100; i++) {
            var _ = curator.transaction()
                    .forOperations(
                            curator.transactionOp().setData().forPath(path, bytes("" + i)),
                            curator.transactionOp().setData().forPath(path + "/a", bytes("" + i)));
        }

        Eventually.holds("both have changed", () -> seen.contains(Set.of(ZnodeValue.of("100"))));
        assertThat(seen).allMatch(values -> values.size() == 1);
    }

    @Test
    void aListenerGetsTheChangedZnodesUntilItIsRemoved() throws Exception {
        put(path + "/a", ONE);
        var tree = closing(builder(server.address() + path).connect()).watchTree("/");
        var updates = new LinkedBlockingQueue<View.Update<SortedMap<String, ZnodeValue>>>();
        var values = new LinkedBlockingQueue<Map<String, ZnodeValue>>();
        Consumer<View.Update<SortedMap<String, ZnodeValue>>> listener = updates::add;
        tree.onUpdate(listener);
        tree.onChange(values::add);
        assertThat(values.take()).hasSize(2);
        assertThat(updates.take().changes())
                .containsExactly(new ZnodeChange(Kind.CREATED, "/", 0), new ZnodeChange(Kind.CREATED, "/a", 0));

        put(path + "/a", ONE);
        assertThat(updates.take().changes()).containsExactly(new ZnodeChange(Kind.UPDATED, "/a", 1));
        curator.delete().forPath(path + "/a");
        var deletion = updates.take();
        assertThat(deletion.changes()).containsExactly(new ZnodeChange(Kind.DELETED, "/a", 1));
        assertThat(deletion.previous()).containsEntry("/a", ONE);
        assertThat(values.take()).as("the same data is no new value").hasSize(1);

        assertThat(tree.removeListener(listener)).isTrue();
        put(path, TWO);
        assertThat(values.take()).containsEntry("/", TWO);
        assertThat(updates).isEmpty();
        assertThat(tree.removeListener(listener)).isFalse();
    }

    @Test
    @Tag("long")
    void viewsFindWhatHappenedWhileAnAclHidIt() throws Exception {
        List<ACL> hidden =
                Arrays.asList(new ACL(ZooDefs.Perms.ALL & ~ZooDefs.Perms.READ, ZooDefs.Ids.ANYONE_ID_UNSAFE));
        for (String znode : List.of("/a/changed", "/a/deleted", "/election")) {
            put(path + znode, ONE);
        }
        Coordinator coordinator = closing(builder(server.address() + path)
                .sessionTimeout(Duration.ofSeconds(6))
                .connect());
        var tree = coordinator.watchTree("/a");
        var leader = coordinator.election("/election").observe();

        for (String znode : List.of("/a/changed", "/a/deleted")) {
            var _ = curator.setACL().withACL(hidden).forPath(path + znode);
        }
        curator.delete().forPath(path + "/a/deleted");
        for (String znode : List.of("/a/changed", "/a/new", "/a/changed/new", "/election/latch-0000000001")) {
            var _ = curator.create().orSetData().withACL(hidden).forPath(path + znode, TWO.bytes());
            var _ = curator.setACL().withACL(ZooDefs.Ids.OPEN_ACL_UNSAFE).forPath(path + znode);
        }

        await(tree, new TreeMap<>(Map.of("/a", EMPTY, "/a/changed", TWO, "/a/new", TWO, "/a/changed/new", TWO)));
        await(leader, Optional.of("2"));
        assertThat(coordinator.status().disconnects())
                .as("a reconnect reads all")
                .isZero();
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
