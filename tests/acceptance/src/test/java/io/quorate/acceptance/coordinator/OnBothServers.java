package io.quorate.acceptance.coordinator;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.harness.Variants;
import io.quorate.client.Coordinator;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.KeeperException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;

/// Runs the tests of a subclass against Quorate and against ZooKeeper. Each test has a subtree of its own.
@ParameterizedClass
@Timeout(value = 3, unit = TimeUnit.MINUTES)
abstract class OnBothServers {
    static final Duration PATIENCE = Eventually.TIMEOUT;

    /// The most that the servers grant, so that no session ends by itself.
    private static final Duration SESSION = Duration.ofSeconds(60);

    @RegisterExtension
    static final Testbed TESTBED = new Testbed();

    private record Setup(Member server, CuratorFramework curator) {}

    private static final Map<Flavor, Setup> SETUPS = new EnumMap<>(Flavor.class);

    @Parameter
    Flavor flavor = Flavor.QUORATE;

    Member server;
    CuratorFramework curator;

    /// Does not exist at first.
    String path;

    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    /// ZooKeeper only in the long profile.
    static List<Flavor> flavorsOfProfile() {
        return Variants.of(List.of(Flavor.QUORATE), List.of(Flavor.APACHE));
    }

    @BeforeEach
    void useServer(TestInfo test) {
        Setup setup = SETUPS.computeIfAbsent(flavor, OnBothServers::start);
        server = setup.server();
        curator = setup.curator();
        path = "/" + test.getTestMethod().orElseThrow().getName() + "/path";
    }

    private static Setup start(Flavor flavor) {
        Member server = TESTBED.standalone(flavor, Map.of());
        CuratorFramework curator =
                TESTBED.closing(CuratorFrameworkFactory.newClient(server.address(), new RetryNTimes(10, 100)));
        curator.start();
        return new Setup(server, curator);
    }

    @AfterEach
    void closeResources() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
    }

    @AfterAll
    static void forgetServers() {
        SETUPS.clear();
    }

    <T extends AutoCloseable> T closing(T resource) {
        open.push(resource);
        return resource;
    }

    static Coordinator.Builder builder(String servers) {
        return Coordinator.builder(servers).sessionTimeout(SESSION);
    }

    Coordinator connect() throws InterruptedException {
        return closing(builder(server.address()).connect());
    }

    Coordinator connect(FaultyLink link) throws InterruptedException {
        return closing(builder(link.proxy.address()).connect());
    }

    FaultyLink link() {
        return closing(new FaultyLink(server));
    }

    List<String> children(String parent) throws Exception {
        try {
            return curator.getChildren().forPath(parent);
        } catch (KeeperException.NoNodeException _) {
            return List.of();
        }
    }

    /// Waits until the queue at {@link #path} has this length.
    void awaitContenders(int count) {
        Eventually.holds(count + " contenders", () -> children(path).size() == count);
    }

    static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    static void assertRejected(Failure failure, ThrowingCallable call) {
        assertThatExceptionOfType(RequestException.class)
                .isThrownBy(call)
                .extracting(RequestException::failure)
                .isEqualTo(failure);
    }

    static void assertFails(Pending<?> call, Class<? extends Exception> cause) {
        assertThat(call.result()).failsWithin(PATIENCE).withThrowableThat().withCauseInstanceOf(cause);
    }

    /// A blocking call on another thread.
    record Pending<T>(Thread thread, CompletableFuture<T> result) {
        static <T> Pending<T> of(Callable<T> call) {
            var result = new CompletableFuture<T>();
            Thread thread = Thread.ofPlatform().daemon().start(() -> {
                try {
                    boolean _ = result.complete(call.call());
                } catch (Exception | AssertionError e) { // the edge of a thread
                    boolean _ = result.completeExceptionally(e);
                }
            });
            return new Pending<>(thread, result);
        }

        T get() throws Exception {
            return result.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }
    }
}
