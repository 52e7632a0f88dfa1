package io.quorate.acceptance.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Member;
import io.quorate.client.ConnectionState;
import io.quorate.client.Coordinator;
import io.quorate.client.Failure;
import io.quorate.client.Lease;
import io.quorate.client.Registration;
import io.quorate.client.ServiceInstance;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

/// What an operator learns of a missing server, a rejected login and a denied ACL.
@MethodSource("flavorsOfProfile")
final class StatusTest extends OnBothServers {
    private static final ServiceInstance A = ServiceInstance.of("a", "host", 1);
    private static final Logger LOGGER = Logger.getLogger("io.quorate.client");

    private List<String> log() {
        List<String> lines = new CopyOnWriteArrayList<>();
        LOGGER.setFilter(line -> lines.add(line.getMessage()));
        AutoCloseable _ = closing(() -> LOGGER.setFilter(null));
        return lines;
    }

    private static void awaitLine(List<String> log, String text) {
        Eventually.holds("the log has: " + text, () -> log.stream().anyMatch(line -> line.contains(text)));
    }

    private void allow(String znode, int permissions) throws Exception {
        var acl = new ACL(permissions | ZooDefs.Perms.ADMIN, ZooDefs.Ids.ANYONE_ID_UNSAFE);
        var _ = curator.setACL().withACL(List.of(acl)).forPath(znode);
    }

    private Coordinator withShortTimeout(String address) throws InterruptedException {
        return closing(builder(address).sessionTimeout(Duration.ofSeconds(2)).connect());
    }

    @Test
    void aCoordinatorStartsWithoutAServerAndReportsEachChange() throws Exception {
        List<String> log = log();
        FaultyLink link = link();
        link.proxy.disconnect();
        Coordinator coordinator = closing(builder(link.proxy.address()).start());
        List<ConnectionState> states = new CopyOnWriteArrayList<>();
        coordinator.onStatusChange(status -> states.add(status.state()));
        coordinator.lock(path).acquireAsync().cancel(false);
        CompletableFuture<Lease> lease = coordinator.lock(path).acquireAsync();
        var registration =
                Pending.of(() -> coordinator.registry(path + "-services").register("s", A));
        var view = Pending.of(() -> coordinator.watch(path));

        Eventually.holds("it retries", () -> coordinator.status().failures() > 2);
        assertThat(coordinator.status().state()).isEqualTo(ConnectionState.CONNECTING);
        assertThat(coordinator.status().lastFailure().orElseThrow()).hasMessageContaining(link.proxy.address());
        link.proxy.heal();
        assertThat(lease).succeedsWithin(PATIENCE).satisfies(Lease::close);
        registration.get().close();
        view.get().close();
        assertThat(coordinator.status().server().orElseThrow()).hasToString(link.proxy.address());

        link.endSession();
        Eventually.holds(
                "the session is replaced",
                () -> coordinator.status().expiredSessions() == 1
                        && coordinator.status().isConnected());
        assertThat(coordinator.status().disconnects()).isOne();
        coordinator.close();
        Eventually.holds("the listener is told", () -> states.contains(ConnectionState.CLOSED));
        awaitLine(log, "The session has expired");
        assertThat(log)
                .filteredOn(line -> line.startsWith("Cannot connect") && line.contains(link.proxy.address()))
                .isNotEmpty()
                .doesNotHaveDuplicates();
    }

    @Test
    void aSilentServerDoesNotCountAsConnected() throws Exception {
        FaultyLink link = link();
        Coordinator coordinator = withShortTimeout(link.proxy.address());
        link.proxy.stall();
        Eventually.holds("it is not connected", () -> !coordinator.status().isConnected());
        link.proxy.heal();
        Eventually.holds("it is connected", () -> coordinator.status().isConnected());
    }

    @Test
    void rejectedCredentialsAreNeitherConnectedNorLogged() {
        List<String> log = log();
        Coordinator coordinator = closing(
                builder(server.address()).auth("digets", bytes("app:secret")).start());

        awaitLine(log, "Authentication failed");
        Eventually.holds("it is rejected", () -> coordinator.status().state() == ConnectionState.AUTH_FAILED);
        assertThat(coordinator.status().disconnects()).isZero();
        assertThat(log).noneMatch(line -> line.contains("secret"));
    }

    @Test
    void aMissingLoginIsNamed() throws Exception {
        Member strict =
                TESTBED.standalone(flavor, Map.of("enforce.auth.enabled", "true", "enforce.auth.schemes", "digest"));

        assertRejected(Failure.SESSION_CLOSED_REQUIRE_AUTH, builder(strict.address())::connect);
        Coordinator started = closing(builder(strict.address()).start());
        Eventually.holds("it is rejected", () -> started.status().state() == ConnectionState.AUTH_FAILED);
        assertThat(closing(builder(strict.address())
                                .auth("digest", bytes("a:b"))
                                .connect())
                        .status()
                        .isConnected())
                .isTrue();
    }

    @Test
    void aLostLeaseAndADeniedLockAreLogged() throws Exception {
        List<String> log = log();
        curator.create().creatingParentsIfNeeded().forPath(path);
        Coordinator coordinator = withShortTimeout(server.address());
        Lease _ = closing(coordinator.lock(path).acquire());

        curator.delete().forPath(path + "/" + children(path).getFirst());
        awaitLine(log, "Lost the lease of " + path + ": its znode was deleted");

        allow(path, ZooDefs.Perms.READ | ZooDefs.Perms.DELETE);
        assertRejected(Failure.NO_AUTH, coordinator.lock(path)::acquire);
        awaitLine(log, "NoAuth for " + path);
        assertThat(coordinator.status().failures()).isOne();
    }

    @Test
    void aDeniedRegistrationIsReportedAndRetried() throws Exception {
        List<String> log = log();
        String service = curator.create().creatingParentsIfNeeded().forPath(path + "/s");
        Coordinator coordinator = withShortTimeout(server.address());
        Registration registration = coordinator.registry(path).register("s", A);

        allow(service, ZooDefs.Perms.DELETE);
        curator.delete().forPath(service + "/a");
        awaitLine(log, "NoAuth for " + service + "/a (a registration cannot be restored");
        allow(service, ZooDefs.Perms.CREATE | ZooDefs.Perms.READ);
        Eventually.holds("the instance is back", () -> !children(service).isEmpty());

        registration.close();
        awaitLine(log, "NoAuth for " + service + "/a (it cannot be deleted");
        allow(service, ZooDefs.Perms.ALL);
        Eventually.holds("the instance is gone", () -> children(service).isEmpty());
    }

    @Test
    @Tag("long")
    void aViewNoticesChangesOfAcls() throws Exception {
        String child = curator.create().creatingParentsIfNeeded().forPath(path + "/child");
        allow(child, 0);
        Coordinator coordinator = withShortTimeout(server.address());
        assertRejected(Failure.NO_AUTH, () -> coordinator.watch(child));
        var tree = coordinator.watchTree(path);
        assertThat(tree.get()).containsOnlyKeys(path);
        assertThat(coordinator.status().lastFailure().orElseThrow()).hasMessageContaining("NoAuth for " + child);

        allow(child, ZooDefs.Perms.READ);
        Eventually.holds("the child appears", () -> tree.get().containsKey(child));
        allow(path, 0);
        Eventually.holds("the view is stale", tree::isStale);
        allow(path, ZooDefs.Perms.READ);
        Eventually.holds("the view is current", () -> !tree.isStale());
    }

    @Test
    void aCloseOutlastsALostConnection() throws Exception {
        FaultyLink link = link();
        Coordinator coordinator = connect(link);
        Registration _ = coordinator.registry(path).register("s", A);

        link.proxy.resetMidMessage();
        coordinator.close();

        Eventually.holds(
                "the instance is gone",
                Duration.ofSeconds(30),
                () -> children(path + "/s").isEmpty());
    }
}
