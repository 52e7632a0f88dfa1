package io.quorate.acceptance.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Coordinator;
import io.quorate.client.LeaseLostException;
import io.quorate.client.Lock;
import io.quorate.client.ReadWriteLock;
import io.quorate.harness.Eventually;
import io.quorate.recipe.QueueNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.retry.RetryNTimes;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Threads of two coordinators and two Curator clients compete on one path, while an operator deletes their znodes and
/// ends their sessions. The seed decides what each thread does, but not how the threads interleave.
@MethodSource("flavorsOfProfile")
@Tag("long")
final class MixedContendersTest extends OnBothServers {
    private static final long SEED = Long.getLong("contenders.seed", 1);
    private static final int THREADS = 3;
    private static final int MIN_EVENTS = 25;

    enum Pair {
        MUTEX,
        MUTEX_VISIBLE_TO_KAZOO,
        LEADER_SELECTOR,
        READ_WRITE,
        LEADER_LATCH
    }

    /// @param read null unless the lock can be downgraded
    private record Attempt(
            AnyLock lock,
            boolean isShared,
            boolean isReentrant,
            @Nullable AnyLock read) {}

    private interface Library {
        Attempt begin(Random random) throws Exception;
    }

    /// @param session its id, after a request has succeeded
    /// @param faults odd during a fault
    private record Client(
            String name, FaultyLink link, Library library, Callable<Long> session, AtomicInteger faults) {}

    private final Holders holders = new Holders();
    private volatile boolean isOver;

    @ParameterizedTest
    @EnumSource
    void holdersExcludeEachOtherAndTokensRise(Pair pair) throws Exception {
        path += "-" + pair;
        var random = new Random(SEED);
        List<Client> clients = List.of(ours(pair), theirs(pair), ours(pair), theirs(pair));
        List<String> events =
                new ArrayList<>(List.of("ours holds", "theirs holds", "ours gives up", "theirs gives up"));
        if (pair == Pair.READ_WRITE) {
            events.addAll(List.of("ours downgrades", "theirs downgrades", "ours reenters", "theirs reenters"));
        }
        List<Pending<Boolean>> threads = new ArrayList<>();
        for (int i = 0; i < clients.size() * THREADS; i++) {
            Client client = clients.get(i % clients.size());
            var own = new Random(random.nextLong());
            threads.add(Pending.of(() -> compete(client, own)));
        }

        try {
            for (int step = 0; !isOver && (step < MIN_EVENTS || !holders.hasSeen(events, MIN_EVENTS)); step++) {
                Thread.sleep(random.nextInt(400));
                disturb(clients.get(step % clients.size()), step % 7 == 3);
            }
        } finally {
            isOver = true;
        }

        for (var thread : threads) {
            assertThat(thread.get()).isTrue();
        }
        System.out.println(pair + " with seed " + SEED + ": " + holders);
    }

    private Client ours(Pair pair) throws InterruptedException {
        FaultyLink link = link();
        Coordinator coordinator = connect(link);
        ReadWriteLock sides = coordinator.readWriteLock(path);
        Library library = random -> {
            if (pair == Pair.LEADER_LATCH) {
                return new Attempt(
                        AnyLock.ofAsync(coordinator.election(path).campaignAsync("ours")), false, false, null);
            }
            boolean isShared = pair == Pair.READ_WRITE && random.nextInt(3) == 0;
            Lock lock = switch (pair) {
                case READ_WRITE -> isShared ? sides.shared() : sides.exclusive();
                case MUTEX_VISIBLE_TO_KAZOO -> coordinator.lock(path).visibleToKazoo();
                default -> coordinator.lock(path);
            };
            AnyLock read =
                    lock.equals(sides.exclusive()) ? AnyLock.of(sides.shared().asJavaLock()) : null;
            return random.nextInt(4) == 0
                    ? new Attempt(AnyLock.ofAsync(lock.acquireAsync()), isShared, false, null)
                    : new Attempt(AnyLock.of(lock.asJavaLock()), isShared, true, read);
        };
        Callable<Long> session = () -> {
            var _ = coordinator.lock(path).holder();
            return coordinator.sessionId();
        };
        return new Client("ours", link, library, session, new AtomicInteger());
    }

    private Client theirs(Pair pair) {
        FaultyLink link = link();
        var client = closing(CuratorFrameworkFactory.newClient(link.proxy.address(), new RetryNTimes(100, 100)));
        client.start();
        LongSupplier first = () -> czxid(this::firstForCurator);
        Library library = random -> switch (pair) {
            case LEADER_LATCH -> new Attempt(AnyLock.ofLatch(client, path, first), false, false, null);
            case LEADER_SELECTOR -> new Attempt(AnyLock.ofSelector(client, path, first), false, false, null);
            case READ_WRITE -> {
                var sides = new InterProcessReadWriteLock(client, path);
                AnyLock read = AnyLock.ofMutex(sides.readLock(), () -> czxid(sides.readLock()::getLockPath));
                AnyLock write = AnyLock.ofMutex(sides.writeLock(), () -> czxid(sides.writeLock()::getLockPath));
                yield random.nextInt(3) == 0
                        ? new Attempt(read, true, true, null)
                        : new Attempt(write, false, true, read);
            }
            default -> new Attempt(AnyLock.ofMutex(new InterProcessMutex(client, path), first), false, true, null);
        };
        Callable<Long> session = () -> {
            var _ = client.checkExists().forPath(path);
            return client.getZookeeperClient().getZooKeeper().getSessionId();
        };
        return new Client("theirs", link, library, session, new AtomicInteger());
    }

    /// Curator does not wait for a znode with kazoo's name, which remains when the operator has deleted its twin.
    private String firstForCurator() throws Exception {
        return children(path).stream()
                .filter(name -> !name.contains("__lock__"))
                .min(Comparator.comparingLong(QueueNames::number))
                .map(name -> path + "/" + name)
                .orElseThrow();
    }

    /// Zero if the znode is gone, which only a fault excuses.
    private long czxid(Callable<String> znode) {
        try {
            Stat stat = curator.checkExists().forPath(znode.call());
            return stat == null ? 0 : stat.getCzxid();
        } catch (Exception _) { // Curator declares nothing narrower
            return 0;
        }
    }

    private void disturb(Client client, boolean endsSession) throws Exception {
        long session = client.session().call();
        client.faults().incrementAndGet();
        if (endsSession) {
            client.link().endSession();
            Eventually.holds("a new session", () -> client.session().call() != session);
        }
        for (String name : children(path)) {
            Stat stat = curator.checkExists().forPath(path + "/" + name);
            if (stat != null && stat.getEphemeralOwner() == session) {
                curator.delete().quietly().forPath(path + "/" + name);
                holders.count("znode deleted");
            }
        }
        var _ = client.session().call();
        client.faults().incrementAndGet();
    }

    private boolean compete(Client client, Random random) throws Exception {
        try {
            while (!isOver) {
                int faults = client.faults().get();
                BooleanSupplier isDisturbed =
                        () -> faults % 2 == 1 || client.faults().get() != faults;
                try {
                    attempt(client, random, isDisturbed);
                } catch (LeaseLostException | KeeperException e) {
                    assertThat(isDisturbed.getAsBoolean())
                            .as("a fault explains %s", e)
                            .isTrue();
                }
                Thread.sleep(random.nextInt(100));
            }
            return true;
        } finally {
            isOver = true;
        }
    }

    private void attempt(Client client, Random random, BooleanSupplier isDisturbed) throws Exception {
        Attempt attempt = client.library().begin(random);
        AnyLock held = attempt.lock();
        OptionalLong token = held.acquire(random.nextInt(3) == 0 ? random.nextInt(5) : 2000);
        if (token.isEmpty()) {
            holders.count(client.name() + " gives up");
            return;
        }
        var hold = new Holders.Hold(client.name(), attempt.isShared(), token.getAsLong(), isDisturbed);
        try {
            holders.enter(hold);
            if (attempt.isReentrant() && random.nextBoolean()) {
                assertThat(held.acquire(0)).isPresent();
                held.release();
                holders.count(client.name() + " reenters");
            }
            if (attempt.read() != null
                    && random.nextBoolean()
                    && attempt.read().acquire(2000).isPresent()) {
                hold = holders.downgrade(hold);
                held = attempt.read();
                attempt.lock().release();
            }
            Thread.sleep(random.nextInt(10));
        } finally {
            holders.leave(hold);
            held.release();
        }
    }
}
