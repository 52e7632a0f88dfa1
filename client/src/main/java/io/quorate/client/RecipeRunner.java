package io.quorate.client;

import io.quorate.model.Acl;
import io.quorate.model.EventType;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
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
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Runs the recipes of one coordinator on a real clock and real sessions. One lock orders the callers, the thread
/// that reads replies, and the timer; nothing blocks while it is held.
final class RecipeRunner implements Environment, Session.Listener {
    /// Credentials that a server has rejected may be valid later, such as a renewed Kerberos ticket.
    private static final long PAUSE_AFTER_FAILURE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ReentrantLock lock = new ReentrantLock();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(Daemons.factory("coordinator-timer"));
    private final ClientSettings settings;
    private final List<Request.Auth> credentials;
    private final Recipes recipes;

    // Guarded by the lock.
    private @Nullable Session session;
    private CompletableFuture<?> authenticated = CompletableFuture.completedFuture(null);
    private boolean closed;

    RecipeRunner(ClientSettings wanted, List<Request.Auth> credentials, List<Acl> acl) {
        this.settings = wanted.withReadOnlyAllowed(false);
        this.credentials = List.copyOf(credentials);
        // The recipes add the chroot themselves, so that they can create it.
        String chroot = wanted.servers().chroot().prefix();
        this.recipes = new Recipes(this, chroot, acl, new SecureRandom().nextLong());
    }

    /// Opens the first session.
    ///
    /// @throws RequestException if there is none within the timeout
    void connect(long timeoutMillis) throws InterruptedException {
        long beginNanos = System.nanoTime();
        long timeoutNanos = TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        run(this::openSession);
        Session first = session();
        CompletableFuture<?> firstAuthenticated = call(ignored -> authenticated);
        ConnectionState state = first.awaitConnected(timeoutNanos);
        if (state == ConnectionState.AUTH_FAILED) {
            throw RequestException.of(Failure.AUTH_FAILED, null, "the server rejects the credentials");
        }
        if (!state.isConnected()) {
            throw noAnswer(first, timeoutMillis);
        }
        try {
            firstAuthenticated.get(timeoutNanos - (System.nanoTime() - beginNanos), TimeUnit.NANOSECONDS);
        } catch (TimeoutException ignored) {
            throw noAnswer(first, timeoutMillis);
        } catch (ExecutionException ignored) {
            Client.await(firstAuthenticated);
        }
    }

    private static RequestException noAnswer(Session session, long timeoutMillis) {
        String tried = session.servers.unanswered();
        return RequestException.of(
                Failure.CONNECTION_LOSS, null, tried.isEmpty() ? "no answer within " + timeoutMillis + " ms" : tried);
    }

    /// The current session, or the last one between two sessions.
    Session session() {
        return call(ignored -> Objects.requireNonNull(session));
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
            session().end(ConnectionState.CLOSED, Failure.SYSTEM_ERROR, e.toString());
        }
    }

    private void openSession() {
        Session opened = new Session(settings, null, this);
        session = opened;
        opened.start();
        // Without the request timeout, as the first connection may take longer.
        List<Call> logins =
                credentials.stream().map(auth -> Call.of(auth, null)).collect(Collectors.toUnmodifiableList());
        logins.forEach(opened.calls::add);
        authenticated =
                CompletableFuture.allOf(logins.stream().map(Call::answer).toArray(CompletableFuture<?>[]::new));
    }

    /// Runs on the thread that reads, so events and replies keep their order.
    @Override
    public void onNotification(ServerMessage.Notification event) {
        if (event.type() != EventType.CHILDREN_CHANGED) {
            react(() -> recipes.onEvent(event.type(), event.path()));
        }
    }

    @Override
    public void onStateChanged(ConnectionState state) {
        react(() -> {
            Session current = session();
            switch (state) {
                case CONNECTED -> recipes.onConnected(current.id(), current.timeoutMillis(), current.handshakeNanos());
                case CONNECTING, CONNECTEDREADONLY -> recipes.onDisconnected();
                case EXPIRED, AUTH_FAILED, CLOSED -> {
                    recipes.onExpired();
                    schedule(state == ConnectionState.EXPIRED ? 0 : PAUSE_AFTER_FAILURE_NANOS, this::openSession);
                }
            }
        });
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
        Session current = Objects.requireNonNull(session);
        Call call = Call.of(request, request.path());
        // Before the call is queued, so that the handler runs on the thread that reads.
        var unused = call.answer().whenComplete((response, failure) -> {
            Reply reply = response == null ? Reply.failed(code(failure)) : Reply.of(response);
            if (request.op() == OpCode.REMOVE_WATCHES) {
                // Otherwise the next connection would restore them.
                current.watches.remove(WatchKind.ANY, Objects.requireNonNull(request.path()));
            }
            if (lock.isHeldByCurrentThread()) {
                // The client has rejected the request at once, and the recipe is still sending.
                schedule(0, () -> onReply.accept(reply));
            } else {
                react(() -> onReply.accept(reply));
            }
        });
        current.calls.add(call);
    }

    private static int code(@Nullable Throwable failure) {
        // A session that fails to authenticate ends like one that expires, and another one follows.
        return failure instanceof RequestException e && !e.is(Failure.AUTH_FAILED)
                ? e.code()
                : Failure.SESSION_EXPIRED.code();
    }

    @Override
    public void reconnect() {
        Objects.requireNonNull(session).reconnect();
    }
}
