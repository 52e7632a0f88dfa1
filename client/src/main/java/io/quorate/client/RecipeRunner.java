package io.quorate.client;

import io.quorate.model.Acl;
import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.recipe.Environment;
import io.quorate.recipe.Recipes;
import io.quorate.recipe.Reply;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Runs the recipes of one coordinator on a real clock and real sessions. One lock orders the callers, the thread
/// that reads replies, and the timer; nothing blocks while it is held.
final class RecipeRunner implements Environment {
    /// Credentials that a server has rejected may be valid later, such as a renewed Kerberos ticket.
    private static final long PAUSE_AFTER_FAILURE_NANOS = TimeUnit.SECONDS.toNanos(1);

    record Credentials(String scheme, byte[] secret) {}

    private final ReentrantLock lock = new ReentrantLock();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("coordinator-timer").factory());
    private final ClientSettings settings;
    private final List<Credentials> credentials;
    private final Recipes recipes;

    // Guarded by the lock.
    private @Nullable Client client;
    private CompletableFuture<?> authenticated = CompletableFuture.completedFuture(null);
    private boolean closed;

    RecipeRunner(ClientSettings wanted, List<Credentials> credentials, List<Acl> acl) {
        ConnectString servers = wanted.servers();
        // The recipes add the chroot themselves, so that they can create it.
        this.settings = new ClientSettings(
                new ConnectString(servers.servers(), Chroot.NONE, servers.service()),
                wanted.sessionTimeoutMillis(),
                wanted.requestTimeoutMillis(),
                false,
                wanted.maxFrameBytes(),
                wanted.tls(),
                wanted.sasl());
        this.credentials = List.copyOf(credentials);
        this.recipes = new Recipes(this, servers.chroot().prefix(), acl, new SecureRandom().nextLong());
    }

    /// Opens the first session.
    ///
    /// @throws RequestException if there is none within the timeout
    void connect(long timeoutMillis) throws InterruptedException {
        long beginNanos = System.nanoTime();
        run(this::openSession);
        Client first = client();
        CompletableFuture<?> firstAuthenticated = call(ignored -> authenticated);
        ConnectionState state = first.awaitConnected(timeoutMillis);
        if (state == ConnectionState.AUTH_FAILED) {
            throw RequestException.of(Failure.AUTH_FAILED, null, "the server rejects the credentials");
        }
        if (!state.isConnected()) {
            throw noAnswer(first, timeoutMillis);
        }
        try {
            long leftNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis) - (System.nanoTime() - beginNanos);
            firstAuthenticated.get(leftNanos, TimeUnit.NANOSECONDS);
        } catch (TimeoutException ignored) {
            throw noAnswer(first, timeoutMillis);
        } catch (ExecutionException ignored) {
            Client.await(firstAuthenticated);
        }
    }

    private static RequestException noAnswer(Client client, long timeoutMillis) {
        String tried = client.unanswered();
        return RequestException.of(
                Failure.CONNECTION_LOSS, null, tried.isEmpty() ? "no answer within " + timeoutMillis + " ms" : tried);
    }

    /// The current session's client, or the last one's between two sessions.
    Client client() {
        return call(ignored -> Objects.requireNonNull(client));
    }

    <T> T call(Function<Recipes, T> action) {
        lock.lock();
        try {
            return action.apply(recipes);
        } finally {
            lock.unlock();
        }
    }

    void run(Runnable action) {
        lock.lock();
        try {
            action.run();
        } finally {
            lock.unlock();
        }
    }

    /// Ends the recipes; the session stays open.
    void stop() {
        run(() -> {
            closed = true;
            recipes.close();
        });
        timer.shutdownNow();
    }

    /// For threads without a caller. After a bug in a recipe no lease can be trusted, so all end.
    private void react(Runnable action) {
        try {
            run(() -> {
                if (!closed) {
                    action.run();
                }
            });
        } catch (RuntimeException e) {
            Thread thread = Thread.currentThread();
            thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
            stop();
            client().session().end(ConnectionState.CLOSED, Failure.SYSTEM_ERROR, e.toString());
        }
    }

    private void openSession() {
        Client opened = Client.openInline(settings, event -> react(() -> onEvent(event)));
        client = opened;
        authenticated = CompletableFuture.allOf(
                credentials.stream().map(one -> authenticate(opened, one)).toArray(CompletableFuture<?>[]::new));
    }

    /// Without the request timeout, as the first connection may take longer.
    private static CompletableFuture<?> authenticate(Client client, Credentials credentials) {
        CompletableFuture<Void> accepted = new CompletableFuture<>();
        client.send(new Request.Auth(0, credentials.scheme(), credentials.secret()), (response, failure) -> {
            if (failure == null) {
                accepted.complete(null);
            } else {
                accepted.completeExceptionally(failure);
            }
        });
        return accepted;
    }

    private void onEvent(WatchEvent event) {
        String path = event.path();
        if (path == null) {
            onConnectionEvent(event.state());
            return;
        }
        switch (event.type()) {
            case NODE_CREATED -> recipes.onEvent(EventType.CREATED, path);
            case NODE_DELETED -> recipes.onEvent(EventType.DELETED, path);
            case NODE_DATA_CHANGED -> recipes.onEvent(EventType.DATA_CHANGED, path);
            case NONE, NODE_CHILDREN_CHANGED, DATA_WATCH_REMOVED, CHILD_WATCH_REMOVED, PERSISTENT_WATCH_REMOVED -> {}
        }
    }

    private void onConnectionEvent(WatchEvent.State state) {
        Session session = client().session();
        switch (state) {
            case SYNC_CONNECTED -> recipes.onConnected(session.id(), session.timeoutMillis(), session.handshakeNanos());
            case DISCONNECTED, CONNECTED_READ_ONLY -> recipes.onDisconnected();
            case EXPIRED, AUTH_FAILED, CLOSED -> {
                recipes.onExpired();
                schedule(state == WatchEvent.State.EXPIRED ? 0 : PAUSE_AFTER_FAILURE_NANOS, this::openSession);
            }
        }
    }

    @Override
    public long nanoTime() {
        return System.nanoTime();
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
        if (!closed) {
            var unused = timer.schedule(() -> react(task), delayNanos, TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public void send(Request request, Consumer<Reply> onReply) {
        Client current = Objects.requireNonNull(client);
        current.send(request, (response, failure) -> {
            Reply reply = response == null ? Reply.failed(code(failure)) : Reply.of(response);
            if (request.op() == OpCode.REMOVE_WATCHES) {
                current.forgetWatches(Objects.requireNonNull(request.path()));
            }
            if (lock.isHeldByCurrentThread()) {
                // The client has rejected the request at once, and the recipe is still sending.
                schedule(0, () -> onReply.accept(reply));
            } else {
                react(() -> onReply.accept(reply));
            }
        });
    }

    private static int code(@Nullable Throwable failure) {
        // A session that fails to authenticate ends like one that expires, and another one follows.
        return failure instanceof RequestException e && !e.is(Failure.AUTH_FAILED)
                ? e.code()
                : Failure.SESSION_EXPIRED.code();
    }

    @Override
    public void reconnect() {
        Objects.requireNonNull(client).session().reconnect();
    }
}
