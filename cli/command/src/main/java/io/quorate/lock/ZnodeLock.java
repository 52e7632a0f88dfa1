package io.quorate.lock;

import io.quorate.client.Client;
import io.quorate.client.ClientSettings;
import io.quorate.client.CreateMode;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.model.Acl;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Request;
import io.quorate.subtree.Parents;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// An exclusive lock, in a session of its own. It excludes Curator's `InterProcessMutex` and `LeaderSelector`, and
/// kazoo's `Lock`, `ReadLock`, `WriteLock` and `Election` at the same path.
///
/// Each contender creates an ephemeral sequential znode below the path and waits until no lower number is left.
/// Curator ignores the names of kazoo, and the reverse. So this contender creates one znode with each name, in one
/// request, and waits for both kinds.
final class ZnodeLock implements AutoCloseable {
    /// How long to wait for a connection before the next attempt.
    private static final long RETRY_MILLIS = 1000;

    private final String path;
    private final byte[] owner;
    private final Client client;

    /// Released at each event of the session.
    private final Semaphore events;

    /// The prefix by which a znode is found if the create reply was lost. It has no hyphens, as Go clients
    /// split names at them.
    private final String id = "_c_" + UUID.randomUUID().toString().replace("-", "");

    /// This contender's znodes, once it holds the lock.
    private List<String> znodes = List.of();

    private long zxid;
    private long acquiredNanos;

    private ZnodeLock(String path, String owner, Client client, Semaphore events) {
        this.path = path;
        this.owner = owner.getBytes(StandardCharsets.UTF_8);
        this.client = client;
        this.events = events;
    }

    /// @param owner for people who look at the lock
    static ZnodeLock open(ClientSettings settings, String path, String owner) {
        Semaphore events = new Semaphore(0);
        return new ZnodeLock(path, owner, Client.open(settings, ignored -> events.release()), events);
    }

    Client client() {
        return client;
    }

    /// Waits until this contender has the lock.
    ///
    /// @param waiting receives the owner of the lock, or an empty text, before this contender begins to wait
    /// @return whether it has the lock; false after `nanos`
    boolean acquire(long nanos, Consumer<String> waiting) throws InterruptedException {
        long begin = System.nanoTime();
        boolean told = false;
        while (true) {
            events.drainPermits();
            try {
                List<Contender> contenders = contenders();
                if (contenders.stream().noneMatch(this::isMine)) {
                    enqueue();
                    continue;
                }
                // Both znodes were created in one request, so no other contender is between them.
                List<Contender> ahead =
                        contenders.stream().takeWhile(one -> !isMine(one)).toList();
                if (ahead.isEmpty()) {
                    znodes = contenders.stream()
                            .filter(this::isMine)
                            .map(this::znode)
                            .toList();
                    acquiredNanos = System.nanoTime();
                    Client.await(client.sync(path));
                    Optional<Stat> stat = Client.await(client.exists(znodes.getFirst(), false));
                    if (stat.isEmpty()) {
                        continue;
                    }
                    zxid = stat.get().czxid();
                    return true;
                }
                if (!told) {
                    waiting.accept(owner(ahead.getFirst()));
                    told = true;
                }
                if (Client.await(client.exists(znode(ahead.getLast()), true)).isPresent()
                        && !events.tryAcquire(nanos - (System.nanoTime() - begin), TimeUnit.NANOSECONDS)) {
                    return false;
                }
            } catch (RequestException e) {
                if (!isTemporary(e) || System.nanoTime() - begin >= nanos) {
                    throw e;
                }
                client.awaitConnected(RETRY_MILLIS);
            }
        }
    }

    /// The txn that put this contender into the queue. It is higher than that of all earlier owners, so that storage
    /// can reject their late writes.
    long zxid() {
        return zxid;
    }

    /// When the request was sent that first confirmed the lock. This process may have been stopped since.
    long acquiredNanos() {
        return acquiredNanos;
    }

    /// Whether this contender still holds the lock. Goes through the leader, as a server without a leader may
    /// not know that the session has expired.
    CompletableFuture<Boolean> confirm() {
        CompletableFuture<Boolean> confirmed = client.sync(path).thenApply(ignored -> true);
        for (String znode : znodes) {
            confirmed =
                    confirmed.thenCombine(client.exists(znode, false), (before, stat) -> before && stat.isPresent());
        }
        return confirmed;
    }

    /// Ends the session, which deletes the znodes.
    @Override
    public void close() {
        client.close();
    }

    private boolean isMine(Contender contender) {
        return contender.name().startsWith(id);
    }

    private String znode(Contender contender) {
        return path + "/" + contender.name();
    }

    /// In the order of their numbers. The sync makes sure that the list has the znodes of a lost reply.
    private List<Contender> contenders() throws InterruptedException {
        try {
            Client.await(client.sync(path));
            return Client.await(client.getAllChildren(path)).names().stream()
                    .map(Contender::of)
                    .filter(Objects::nonNull)
                    .sorted(Comparator.comparingInt(Contender::number))
                    .toList();
        } catch (RequestException e) {
            if (!e.is(Failure.NO_NODE)) {
                throw e;
            }
            createPath();
            return List.of();
        }
    }

    private void createPath() throws InterruptedException {
        for (int end = path.indexOf('/', 1); end != -1; end = path.indexOf('/', end + 1)) {
            createIfMissing(path.substring(0, end));
        }
        createIfMissing(path);
    }

    private void createIfMissing(String ancestor) throws InterruptedException {
        if (Client.await(client.exists(ancestor, false)).isPresent()) {
            return;
        }
        Parents.createIfAbsent(client, ancestor, new byte[0], Acl.OPEN);
    }

    private void enqueue() throws InterruptedException {
        Client.await(client.multi(List.of(create("-lock-"), create("__lock__"))));
    }

    private Request create(String kind) {
        CreateMode mode = CreateMode.EPHEMERAL_SEQUENTIAL;
        return new Request.Create(mode.op(), path + "/" + id + kind, owner, Acl.OPEN, mode.flags(), 0);
    }

    private String owner(Contender contender) throws InterruptedException {
        try {
            byte[] data = Client.await(client.getData(znode(contender), false)).data();
            return data == null ? "" : new String(data, StandardCharsets.UTF_8);
        } catch (RequestException e) {
            if (isTemporary(e)) {
                throw e;
            }
            // It has left the queue, or its data are private.
            return "";
        }
    }

    private static boolean isTemporary(RequestException e) {
        return e.is(Failure.CONNECTION_LOSS)
                || e.is(Failure.REQUEST_TIMEOUT)
                || e.is(Failure.OPERATION_TIMEOUT)
                || e.is(Failure.SESSION_MOVED)
                || e.is(Failure.THROTTLED_OP);
    }
}
