package io.quorate.acceptance.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.acceptance.harness.InteractiveProcess;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.Programs;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.client.Coordinator;
import io.quorate.client.Lease;
import io.quorate.client.LeaseLostException;
import io.quorate.client.Registration;
import io.quorate.client.Registry;
import io.quorate.client.ServiceInstance;
import io.quorate.client.ZnodeValue;
import io.quorate.client.Znodes;
import io.quorate.harness.Eventually;
import io.quorate.test.Zk;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.junit.jupiter.api.Test;

/// The claims of `docs/recipes.md`. {@link SnippetsTest} compiles its code.
final class RecipesPageTest extends OnTestbed {
    private interface Contender {
        boolean tryAcquire(String path) throws Exception;
    }

    @Test
    void bothLanguagesShowTheSameExcerptsOfEachExample() throws IOException {
        List<Snippet> snippets = Snippet.of("docs/recipes.md");
        assertThat(snippets)
                .filteredOn(snippet -> snippet.example() == null)
                .as("code that is in no example, and that SnippetsTest does not run")
                .allMatch(snippet -> snippet.language().equals("java"));
        for (Library library : Library.values()) {
            assertThat(snippets)
                    .extracting(Snippet::example)
                    .contains(library.source("Lock"), library.source("Election"), library.source("Registry"));
        }
        assertThat(Snippet.of("docs/recipes.zh-CN.md"))
                .usingRecursiveFieldByFieldElementComparatorIgnoringFields("place")
                .isEqualTo(snippets);
    }

    @Test
    void theClassicTestWorksWithACoordinator() throws Exception {
        Zk zk = startServer();
        Coordinator owner = testbed.closing(Coordinator.connect(zk.connectString()));
        Coordinator rival = testbed.closing(Coordinator.connect(zk.connectString()));
        Lease first = testbed.closing(owner.lock("/lock").acquire());
        first.guard().create("/report", new byte[] {1});
        long session = owner.sessionId();

        zk.cutOffUnnoticed(session);
        zk.expire(session);
        Lease second = testbed.closing(rival.lock("/lock").acquire());
        zk.heal();

        assertThatThrownBy(() -> first.guard().setData("/report", new byte[] {2}))
                .isInstanceOf(LeaseLostException.class);
        assertThat(second.guard().getData("/report")).contains(new byte[] {1});
    }

    /// Tries each pair of locks, and lists those in which the second contender does not wait.
    @Test
    void locksOfDifferentLibrariesMixAsThePageSays() throws Exception {
        Zk zk = startServer();
        String servers = zk.connectString();
        Coordinator coordinator = testbed.closing(Coordinator.connect(servers));
        var curator = testbed.closing(StockClient.curator(servers));
        var kazoo = testbed.closing(
                InteractiveProcess.with(Programs.inPython("kazoo_contender.py", servers), testbed.directory()));
        Map<String, Contender> contenders = Map.of(
                "lock",
                        path -> coordinator
                                .lock(path)
                                .tryAcquire()
                                .map(testbed::closing)
                                .isPresent(),
                "visibleToKazoo",
                        path -> coordinator
                                .lock(path)
                                .visibleToKazoo()
                                .tryAcquire()
                                .map(testbed::closing)
                                .isPresent(),
                "curator", path -> new InterProcessMutex(curator, path).acquire(0, TimeUnit.SECONDS),
                "kazoo", path -> ask(kazoo, path),
                "kazooWithPattern", path -> ask(kazoo, path + " -lock-"));

        var overlooked = new ArrayList<String>();
        for (var holder : contenders.entrySet()) {
            for (var rival : contenders.entrySet()) {
                String path = "/" + holder.getKey() + "." + rival.getKey();
                assertThat(holder.getValue().tryAcquire(path)).isTrue();
                if (rival.getValue().tryAcquire(path)) {
                    overlooked.add(rival.getKey() + " overlooks " + holder.getKey());
                }
            }
        }

        assertThat(overlooked)
                .containsExactlyInAnyOrder(
                        "kazoo overlooks lock",
                        "kazoo overlooks curator",
                        "curator overlooks kazoo",
                        "curator overlooks kazooWithPattern");
        // Kazoo's election is its lock.
        testbed.closing(coordinator.election("/leader").campaign("java"));
        assertThat(ask(kazoo, "/leader")).isTrue();

        kazooOutlastsASweepOnlyOnAPersistentPath(zk, coordinator, kazoo);
    }

    /// Kazoo creates the path of a `Lock` only at its first use, and ends a `ChildrenWatch` whose path is deleted.
    private static void kazooOutlastsASweepOnlyOnAPersistentPath(
            Zk zk, Coordinator coordinator, InteractiveProcess kazoo) throws InterruptedException {
        Znodes znodes = coordinator.znodes();
        assertThat(znodes.create("/persistent", ZnodeValue.of(""))).isTrue();
        assertThat(znodes.create("/services/orders", ZnodeValue.of(""))).isTrue();
        Registry registry = coordinator.registry("/services");
        try (Lease _ = coordinator.lock("/container").acquire();
                Lease _ = coordinator.lock("/persistent").acquire();
                Lease _ = coordinator.lock("/visible").visibleToKazoo().acquire();
                Registration _ = registry.register("orders", ServiceInstance.of("a", "127.0.0.1", 80))) {
            assertThat(reuseLocks(kazoo)).containsExactly("false", "false", "false");
            assertThat(reply(kazoo, "watch /services/orders")).isEqualTo("a");
        }

        Eventually.holds("the container is deleted", () -> {
            zk.advance(Duration.ofMinutes(2));
            return znodes.read("/container").isEmpty();
        });

        assertThat(reuseLocks(kazoo)).containsExactly("NoNodeError", "true", "true");
        Registration _ = registry.register("orders", ServiceInstance.of("b", "127.0.0.1", 80));
        Eventually.holds(
                "kazoo sees the new instance",
                () -> reply(kazoo, "watch /services/orders").equals("b"));
    }

    private static List<String> reuseLocks(InteractiveProcess kazoo) {
        return Stream.of("/container -lock-", "/persistent -lock-", "/visible")
                .map(lock -> reply(kazoo, "reuse " + lock))
                .toList();
    }

    /// With long sessions, no client gives up because the machine is busy.
    private Zk startServer() {
        return testbed.closing(Zk.builder()
                .set("minSessionTimeout", 60_000)
                .set("maxSessionTimeout", 60_000)
                .start());
    }

    private static boolean ask(InteractiveProcess kazoo, String line) {
        return Boolean.parseBoolean(reply(kazoo, "take " + line));
    }

    private static String reply(InteractiveProcess kazoo, String line) {
        kazoo.send(line);
        return kazoo.next().orElseThrow();
    }
}
