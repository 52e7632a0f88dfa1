package io.quorate.acceptance.coordinator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.quorate.client.ClientSettings;
import io.quorate.client.ConnectString;
import io.quorate.client.Coordinator;
import io.quorate.client.Failure;
import io.quorate.client.Guard;
import io.quorate.client.Lease;
import io.quorate.client.LeaseLostException;
import io.quorate.client.Lock;
import io.quorate.client.Registration;
import io.quorate.client.Registry;
import io.quorate.client.RequestException;
import io.quorate.client.ServiceInstance;
import io.quorate.client.View;
import io.quorate.harness.Eventually;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

/// Lost replies, lost connections, and sessions that end.
@MethodSource("flavorsOfProfile")
final class FaultsTest extends OnBothServers {
    private static final ServiceInstance OLD = ServiceInstance.of("a", "old", 1);
    private static final ServiceInstance NEW = ServiceInstance.of("a", "new", 2);

    @Test
    void aLostReplyNeitherLosesThePlaceNorTakesASecondOne() throws Exception {
        Coordinator first = connect();
        Lease held = closing(first.lock(path).as("first").acquire());
        FaultyLink link = link();
        Lock lock = connect(link).lock(path).as("second").visibleToKazoo();

        link.loseReplyTo("second");
        Pending<Lease> waiter = Pending.of(lock::acquire);
        link.awaitLoss();
        assertThat(lock.holder()).contains("first");
        awaitContenders(3);
        List<String> queue = children(path);
        held.close();

        Lease lease = closing(waiter.get());
        assertThat(lease.fencingToken()).isGreaterThan(held.fencingToken());
        assertThat(children(path)).hasSize(2).isSubsetOf(queue);
        link.loseReplyTo("-lock-");
        lease.close();
        awaitContenders(0);
    }

    @Test
    void guardedWritesAreAppliedOnceAndTheirLeaseSurvivesLostReplies() throws Exception {
        FaultyLink link = link();
        Lease lease = closing(connect(link).lock(path).acquire());
        Guard guard = lease.guard();
        String state = path + "-state";

        link.loseReplyTo(state);
        assertRejected(Failure.CONNECTION_LOSS, () -> guard.create(state, bytes("1")));
        link.awaitLoss();
        link.loseReplyTo(state);
        guard.setData(state, bytes("2"));
        link.awaitLoss();
        link.loseReplyTo(state);
        assertThat(guard.getData(state)).contains(bytes("2"));
        link.awaitLoss();
        link.loseReplyTo(state);
        assertRejected(Failure.CONNECTION_LOSS, () -> guard.delete(state));
        link.awaitLoss();

        assertThat(guard.getData(state)).isEmpty();
        assertThat(lease.isValid()).isTrue();
    }

    @Test
    void aFormerHolderCannotWriteAndAWaiterQueuesAgain() throws Exception {
        FaultyLink link = link();
        Coordinator former = connect(link);
        long session = former.sessionId();
        Lease lease = closing(former.lock(path).acquire());
        var lost = new CompletableFuture<Void>();
        lease.onLost(() -> lost.complete(null));
        Pending<Lease> waiter = Pending.of(former.lock(path)::acquire);
        awaitContenders(2);

        link.cutAndEndSession();
        Lease next = closing(connect().lock(path).acquire(PATIENCE));
        Pending<Boolean> lateWrite = Pending.of(() -> {
            lease.guard().create(path + "-state", bytes("late"));
            return true;
        });
        link.proxy.heal();

        assertFails(lateWrite, LeaseLostException.class);
        assertThat(lost).succeedsWithin(PATIENCE);
        assertThat(lease.loss()).contains(Lease.Loss.SESSION_ENDED);
        assertThat(next.guard().getData(path + "-state")).isEmpty();
        awaitContenders(2);
        next.close();
        assertThat(closing(waiter.get()).fencingToken()).isGreaterThan(next.fencingToken());
        assertThat(former.sessionId()).isNotIn(0L, session);
    }

    @Test
    void aDeletedZnodeEndsTheLeaseAndItsGuard() throws Exception {
        Lease lease = closing(connect().lock(path).acquire());

        curator.delete().forPath(path + "/" + children(path).getFirst());

        assertThatExceptionOfType(LeaseLostException.class)
                .isThrownBy(() -> lease.guard().create(path + "-state", bytes("")));
        assertThat(lease.loss()).contains(Lease.Loss.ZNODE_DELETED);
        assertThat(curator.checkExists().forPath(path + "-state")).isNull();
    }

    @Test
    void aLeaseEndsBeforeItsSilentSessionExpires() throws Exception {
        FaultyLink link = link();
        Coordinator silent = closing(Coordinator.builder(link.proxy.address())
                .sessionTimeout(Duration.ofSeconds(2))
                .connect());
        Lease lease = closing(silent.lock(path).acquire());
        var lost = new CompletableFuture<Void>();
        lease.onLost(() -> lost.complete(null));

        link.proxy.stall();
        Lease _ = closing(connect().lock(path).acquire(PATIENCE));

        assertThat(lease.isValid()).isFalse();
        assertThat(lease.loss()).contains(Lease.Loss.TIMED_OUT);
        assertThat(lost).succeedsWithin(PATIENCE);
        link.proxy.disconnect();
    }

    @Test
    @Tag("long")
    void aHolderLeavesAServerThatHangs() throws Exception {
        List<FaultyLink> links = List.of(link(), link());
        Coordinator coordinator =
                closing(Coordinator.builder(links.getFirst().proxy.address() + ","
                                + links.getLast().proxy.address())
                        .sessionTimeout(Duration.ofSeconds(20))
                        .connect());
        Lease lease = closing(coordinator.lock(path).acquire());

        links.stream()
                .filter(link -> link.proxy.acceptedCount() > 0)
                .findFirst()
                .orElseThrow()
                .proxy
                .stall();

        Eventually.stays("the lease holds", Duration.ofSeconds(25), lease::isValid);
    }

    @Test
    void aTimeoutSaysWhetherServersWereMissing() throws Exception {
        FaultyLink link = link();
        Coordinator coordinator = connect(link);
        Lease _ = closing(connect().lock(path).acquire());
        View<List<ServiceInstance>> view =
                coordinator.registry(path + "-services").watch("s");

        assertThatExceptionOfType(TimeoutException.class)
                .isThrownBy(() -> coordinator.lock(path).acquire(Duration.ofMillis(1)))
                .withMessage(path + " was not acquired within 1 ms")
                .withNoCause();
        link.proxy.disconnect();
        Eventually.holds("the connection is lost", view::isStale);
        assertThatExceptionOfType(TimeoutException.class)
                .isThrownBy(() -> coordinator.election(path).campaign("a", Duration.ofMillis(1)))
                .withCauseInstanceOf(RequestException.class);

        link.proxy.heal();
        awaitContenders(1);
    }

    @Test
    void aRestartedInstanceReplacesItsOldZnodeWithoutAGap() throws Exception {
        FaultyLink link = link();
        Registration _ = connect(link).registry(path).register("s", OLD);
        View<List<ServiceInstance>> view = connect().registry(path).watch("s");
        List<List<ServiceInstance>> seen = new CopyOnWriteArrayList<>();
        view.onChange(seen::add);

        link.proxy.disconnect();
        Coordinator restarted = connect();
        Registration _ = restarted.registry(path).register("s", NEW);
        link.cutAndEndSession();

        Eventually.holds("the listener has the new instance", () -> seen.contains(List.of(NEW)));
        assertThat(seen).doesNotContain(List.of());
        assertThat(curator.checkExists().forPath(path + "/s/a").getEphemeralOwner())
                .isEqualTo(restarted.sessionId());
    }

    @Test
    void aViewIsStaleButNotEmptyWhileItsSessionIsReplaced() throws Exception {
        FaultyLink link = link();
        Registry registry = connect(link).registry(path);
        Registration _ = registry.register("s", OLD);
        View<List<ServiceInstance>> view = registry.watch("s");
        List<List<ServiceInstance>> seen = new CopyOnWriteArrayList<>();
        view.onChange(seen::add);

        link.cutAndEndSession();
        Eventually.holds("the view is stale", view::isStale);
        assertThat(children(path + "/s")).isEmpty();
        link.proxy.heal();

        Eventually.holds("the view is current", () -> !view.isStale());
        assertThat(children(path + "/s")).containsExactly("a");
        assertThat(view.get()).containsExactly(OLD);
        assertThat(seen).doesNotContain(List.of());
    }

    @Test
    void aRegistrationStaysIfItsReplacementFails() throws Exception {
        FaultyLink link = link();
        Registry registry = connect(link).registry(path);
        Registration registration = registry.register("s", OLD);
        View<List<ServiceInstance>> view = connect().registry(path).watch("s");

        link.cutAndEndSession();
        Eventually.holds("the instance is gone", () -> view.get().isEmpty());
        Pending<Registration> update = Pending.of(() -> registry.register("s", NEW));
        Eventually.holds("the update waits", () -> update.thread().getState() == Thread.State.TIMED_WAITING);
        update.thread().interrupt();
        assertThat(update.result()).failsWithin(PATIENCE);
        link.proxy.heal();

        Eventually.holds("the old instance is back", () -> view.get().equals(List.of(OLD)));
        registration.close();
        Eventually.holds("the instance is gone", () -> view.get().isEmpty());
    }

    @Test
    void credentialsAndAclsApplyToEachSession() throws Exception {
        FaultyLink link = link();
        Coordinator owner = closing(builder(link.proxy.address())
                .auth("digest", bytes("app:secret"))
                .acl(List.of(new Acl(Acl.ALL, new Identity("auth", "")), new Acl(Acl.READ, Identity.ANYONE)))
                .connect());
        Registration _ = owner.registry(path).register("s", OLD);
        long session = owner.sessionId();

        link.endSession();

        Eventually.holds("the instance is back", () -> {
            Stat stat = curator.checkExists().forPath(path + "/s/a");
            return stat != null && stat.getEphemeralOwner() != session;
        });
        Lease _ = closing(owner.lock(path + "/lock").acquire(PATIENCE));
        Coordinator stranger = connect();
        assertThat(stranger.registry(path).watch("s").get()).containsExactly(OLD);
        assertRejected(Failure.NO_AUTH, () -> stranger.lock(path + "/lock").acquire());
        assertRejected(Failure.NO_AUTH, () -> stranger.registry(path).register("s", NEW));
    }

    @Test
    void credentialsWaitForAServerBeyondTheRequestTimeout() throws Exception {
        FaultyLink link = link();
        link.proxy.disconnect();
        ClientSettings settings =
                ClientSettings.of(ConnectString.parse(link.proxy.address())).withRequestTimeout(Duration.ofMillis(1));
        Pending<Coordinator> connecting = Pending.of(
                Coordinator.builder(settings).connectTimeout(PATIENCE).auth("digest", bytes("app:secret"))::connect);

        Eventually.holds("it tries again", () -> link.proxy.acceptedCount() > 1);
        link.proxy.heal();

        assertThat(closing(connecting.get()).sessionId()).isNotZero();
    }
}
