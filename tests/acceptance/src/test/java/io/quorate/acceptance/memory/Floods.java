package io.quorate.acceptance.memory;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.RawSession;
import io.quorate.acceptance.harness.StockClient;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.proto.AuthPacket;

/// Clients that take memory without end. Each kind runs against every server, and reconnects when it must.
final class Floods implements AutoCloseable {
    /// Each kind has the znode `/flood/KIND`.
    enum Kind {
        CREATES(100),
        TINY_CREATES(500),
        EPHEMERALS(100),
        ACLS(4),
        /// As many operations as a request can hold.
        MULTIS(4),
        /// Every write of a follower's client carries all its credentials to the leader.
        CREATES_WITH_CREDENTIALS(500),
        /// Overwrites one znode after the other, with the size that wastes most of a region of the collector.
        LARGE_VALUES(20),
        WATCHES(100),
        CREDENTIALS(1),
        SESSIONS(32);

        private final int inFlight;

        Kind(int inFlight) {
            this.inFlight = inFlight;
        }

        String path() {
            return "/flood/" + this;
        }
    }

    private static final int SESSION_TIMEOUT_MILLIS = 60_000;
    private static final int LARGE_ZNODES = 600;
    private static final byte[] LARGE = new byte[530_000];
    private static final byte[] MEDIUM = new byte[10_000];
    private static final String LONG_NAME = "x".repeat(10_000);

    private final List<Thread> threads = new ArrayList<>();
    private final Map<Kind, AtomicLong> refusals = new EnumMap<>(Kind.class);
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong largeValues = new AtomicLong();
    private volatile boolean stopped;

    Floods(Ensemble ensemble, List<Kind> kinds) throws Exception {
        try (StockClient client = StockClient.connect(ensemble)) {
            client.create("/flood");
            for (Kind kind : kinds) {
                client.create(kind.path());
                refusals.put(kind, new AtomicLong());
            }
            for (int i = 0; i < LARGE_ZNODES && kinds.contains(Kind.LARGE_VALUES); i++) {
                client.create(Kind.LARGE_VALUES.path() + "/" + i);
            }
        }
        for (Kind kind : kinds) {
            for (Member member : ensemble.members()) {
                for (int i = 0; i < (kind == Kind.SESSIONS ? kind.inFlight : 1); i++) {
                    threads.add(Thread.ofPlatform().daemon().start(() -> run(kind, member)));
                }
            }
        }
    }

    /// How often a server has answered with BadArguments, or has closed the connection of a raw session.
    long refusals(Kind kind) {
        return refusals.getOrDefault(kind, new AtomicLong()).get();
    }

    private void onRefused(Kind kind) {
        refusals.getOrDefault(kind, new AtomicLong()).incrementAndGet();
    }

    private void run(Kind kind, Member member) {
        try {
            while (!stopped) {
                if (kind == Kind.SESSIONS || kind == Kind.CREDENTIALS) {
                    useRawSession(kind, member);
                } else {
                    useClient(kind, member);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void useRawSession(Kind kind, Member member) throws InterruptedException {
        try (RawSession session = new RawSession(member, SESSION_TIMEOUT_MILLIS)) {
            int error = 0;
            while (kind == Kind.CREDENTIALS && error == 0 && !stopped) {
                byte[] user = newUser();
                error = session.ask(ZooDefs.OpCode.auth, out -> new AuthPacket(0, "digest", user).serialize(out, ""))
                        .error();
            }
            if (error != 0) {
                onRefused(kind);
            }
        } catch (IOException e) {
            onRefused(kind);
            // Leaves ports and CPU time for the other clients.
            Thread.sleep(500);
        }
    }

    private void useClient(Kind kind, Member member) throws InterruptedException {
        try (StockClient client = StockClient.readWrite(member.address(), SESSION_TIMEOUT_MILLIS)) {
            for (int i = 0; i < 40 && kind == Kind.CREATES_WITH_CREDENTIALS; i++) {
                client.zk().addAuthInfo("digest", newUser());
            }
            Semaphore slots = new Semaphore(kind.inFlight);
            while (!stopped && client.zk().getState().isAlive()) {
                slots.acquire();
                send(kind, client.zk(), code -> {
                    if (code == Code.BADARGUMENTS.intValue()) {
                        onRefused(kind);
                    }
                    slots.release();
                });
            }
        }
    }

    private void send(Kind kind, ZooKeeper zk, IntConsumer done) {
        long number = numbers.incrementAndGet();
        String path = kind.path() + "/" + number;
        List<ACL> open = ZooDefs.Ids.OPEN_ACL_UNSAFE;
        switch (kind) {
            case CREATES, CREATES_WITH_CREDENTIALS -> create(zk, path, MEDIUM, open, CreateMode.PERSISTENT, done);
            case MULTIS -> zk.multi(tinyCreates(path), (code, _, _, _) -> done.accept(code), null);
            case TINY_CREATES -> create(zk, path, new byte[1], open, CreateMode.PERSISTENT, done);
            case EPHEMERALS -> create(zk, path, new byte[100], open, CreateMode.EPHEMERAL, done);
            case ACLS -> create(zk, path, new byte[1], longAcl(number), CreateMode.PERSISTENT, done);
            case LARGE_VALUES ->
                zk.setData(
                        kind.path() + "/" + largeValues.incrementAndGet() % LARGE_ZNODES,
                        LARGE,
                        -1,
                        (code, _, _, _) -> done.accept(code),
                        null);
            case WATCHES -> zk.exists(path + LONG_NAME, true, (code, _, _, _) -> done.accept(code), null);
            case CREDENTIALS, SESSIONS -> throw new IllegalArgumentException(kind + " needs a raw session");
        }
    }

    private static void create(
            ZooKeeper zk, String path, byte[] data, List<ACL> acl, CreateMode mode, IntConsumer done) {
        zk.create(path, data, acl, mode, (code, _, _, _) -> done.accept(code), null);
    }

    private byte[] newUser() {
        return (numbers.incrementAndGet() + LONG_NAME + ":secret").getBytes(StandardCharsets.UTF_8);
    }

    private static List<Op> tinyCreates(String prefix) {
        return IntStream.range(0, 13_000)
                .mapToObj(i ->
                        Op.create(prefix + "-" + i, new byte[1], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT))
                .toList();
    }

    private static List<ACL> longAcl(long number) {
        List<ACL> acl = new ArrayList<>(ZooDefs.Ids.OPEN_ACL_UNSAFE);
        IntStream.range(0, 1000).forEach(i -> acl.add(new ACL(ZooDefs.Perms.READ, new Id("digest", number + ":" + i))));
        return acl;
    }

    @Override
    public void close() {
        stopped = true;
        try {
            for (Thread thread : threads) {
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
