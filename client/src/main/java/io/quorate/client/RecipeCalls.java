package io.quorate.client;

import io.quorate.recipe.Contender;
import io.quorate.recipe.Recipe;
import io.quorate.recipe.RecipeFailure;
import io.quorate.recipe.Recipes;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Lets an application's thread wait for a recipe, and turns its failure into an exception of the API.
final class RecipeCalls {
    /// Longer than a reconnect or an election usually takes.
    private static final long OUTAGE_MILLIS = 2000;

    private static final long OUTAGE_CHECK_MILLIS = 50;

    final RecipeRunner runner;
    final Callbacks callbacks;
    final UpdateQueues updates = new UpdateQueues();
    final Map<ThreadLock.Key, ThreadLock.Hold> holds = new ConcurrentHashMap<>();

    private final Chroot chroot;
    private final int requestTimeoutMillis;
    private final boolean waitsForFirstConnection;
    private final long startNanos = System.nanoTime();

    RecipeCalls(RecipeRunner runner, ClientSettings settings, boolean waitsForFirstConnection) {
        this.waitsForFirstConnection = waitsForFirstConnection;
        this.runner = runner;
        this.callbacks = new Callbacks(runner::runLater);
        this.chroot = settings.servers().chroot();
        this.requestTimeoutMillis = settings.requestTimeoutMillis();
    }

    /// Checks a path of the application, and adds the chroot.
    String outward(String path) {
        ZnodePath.check(path);
        return chroot.outward(path);
    }

    String inward(String path) {
        return chroot.inward(path);
    }

    /// Nothing starts in an interrupted thread, whose caller could not know what has happened.
    static void checkInterrupt() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    <R extends Recipe<?>> R start(Function<Recipes, R> recipe) throws InterruptedException {
        checkInterrupt();
        return runner.call(recipe);
    }

    /// Waits for at most the request timeout. Without a result, the recipe is cancelled.
    <T> T await(Recipe<T> recipe, String path) throws InterruptedException {
        return await(recipe, path, requestTimeoutNanos());
    }

    <T> T await(Recipe<T> recipe, String path, long nanos) throws InterruptedException {
        try {
            return await(recipe.result(), recipe::cancel, nanos);
        } catch (TimeoutException ignored) {
            throw runner.session().timedOut(chroot.inward(path));
        }
    }

    <T> T await(CompletableFuture<T> result, Runnable cancel, long nanos)
            throws InterruptedException, TimeoutException {
        try {
            return result.get(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException | TimeoutException e) {
            runner.run(cancel);
            throw e;
        } catch (ExecutionException e) {
            throw translated(e.getCause());
        }
    }

    /// Waits as long as the servers answer, for at most the request timeout.
    boolean awaitUnlessOutage(Contender contender, String path) throws InterruptedException {
        long beginNanos = System.nanoTime();
        try {
            while (true) {
                // Checked twice: after a pause of this process, the answer may only have to be read.
                boolean wasOutage = unansweredMillis() >= OUTAGE_MILLIS;
                try {
                    return contender.result().get(OUTAGE_CHECK_MILLIS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException ignored) {
                    long millis = unansweredMillis();
                    if (wasOutage && millis >= OUTAGE_MILLIS) {
                        String detail = runner.session().servers.withUnanswered("no answer for " + millis + " ms");
                        throw RequestException.of(Failure.REQUEST_TIMEOUT, inward(path), detail);
                    }
                    if (System.nanoTime() - beginNanos >= requestTimeoutNanos()) {
                        throw runner.session().timedOut(inward(path));
                    }
                }
            }
        } catch (InterruptedException | RequestException e) {
            runner.run(contender::cancel);
            throw e;
        } catch (ExecutionException e) {
            throw translated(e.getCause());
        }
    }

    /// Waits for other contenders for `nanos`. The servers get more time, or a short timeout would miss a free lock.
    boolean awaitLock(Contender contender, long nanos) throws InterruptedException, TimeoutException {
        if (!isDoneWithin(contender.result(), contender::cancel, nanos)) {
            runner.run(contender::stopWaiting);
            long leftMillis = runner.session().state().isConnected() ? OUTAGE_MILLIS - unansweredMillis() : 0;
            return await(contender.result(), contender::cancel, TimeUnit.MILLISECONDS.toNanos(leftMillis));
        }
        return await(contender.result(), contender::cancel, 0);
    }

    /// Waits for a view or a registration, unless the application wants to start without servers and none answers.
    void awaitOrDetach(Recipe<?> recipe, String path) throws InterruptedException {
        long checkNanos = TimeUnit.MILLISECONDS.toNanos(OUTAGE_CHECK_MILLIS);
        while (!waitsForFirstConnection
                && !runner.wasEverAccepted()
                && !recipe.result().isDone()) {
            if (System.nanoTime() - startNanos >= TimeUnit.MILLISECONDS.toNanos(OUTAGE_MILLIS)) {
                runner.run(recipe::detach);
                if (!recipe.result().isDone()) {
                    return;
                }
            }
            isDoneWithin(recipe.result(), recipe::cancel, checkNanos);
        }
        await(recipe, path);
    }

    /// Only an interrupt cancels the recipe.
    boolean isDoneWithin(CompletableFuture<?> result, Runnable cancel, long nanos) throws InterruptedException {
        try {
            result.get(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            runner.run(cancel);
            throw e;
        } catch (TimeoutException | ExecutionException ignored) {
            // The caller reads the result.
        }
        return result.isDone();
    }

    /// For a caller that waits for other callers: it gives up when they do.
    void checkOutage(long beginNanos, String path) {
        if (System.nanoTime() - beginNanos >= requestTimeoutNanos() && unansweredMillis() >= requestTimeoutMillis) {
            throw runner.session().timedOut(inward(path));
        }
    }

    long requestTimeoutNanos() {
        return TimeUnit.MILLISECONDS.toNanos(requestTimeoutMillis);
    }

    private long unansweredMillis() {
        return TimeUnit.NANOSECONDS.toMillis(runner.call(Recipes::unansweredNanos));
    }

    /// Waits briefly for the deletion of a znode, so that other clients usually see it when a `close` returns. The
    /// recipe goes on without this thread.
    void awaitRemoval(Supplier<CompletableFuture<Void>> remove) {
        CompletableFuture<Void> removed = runner.call(ignored -> remove.get());
        try {
            removed.get(runner.call(Recipes::marginNanos), TimeUnit.NANOSECONDS);
        } catch (InterruptedException ignored) {
            Thread.currentThread().interrupt();
        } catch (TimeoutException ignored) {
            // The servers are slow.
        } catch (ExecutionException e) {
            throw translated(e.getCause());
        }
    }

    /// For a lock that was not acquired in time.
    TimeoutException timedOut(String path, long millis) {
        String inward = chroot.inward(path);
        Session session = runner.session();
        TimeoutException timedOut = new TimeoutException(
                session.servers.withUnanswered(inward + " was not acquired within " + millis + " ms"));
        if (!session.state().isConnected()) {
            String tried = session.servers.unanswered();
            timedOut.initCause(RequestException.of(Failure.CONNECTION_LOSS, inward, tried.isEmpty() ? null : tried));
        }
        return timedOut;
    }

    RuntimeException translated(@Nullable Throwable cause) {
        if (!(cause instanceof RecipeFailure failure)) {
            return new IllegalStateException("a recipe has failed unexpectedly", cause);
        }
        if (failure.code() == Failure.NO_AUTH.code()) {
            // Other errors, such as a missing znode, can be normal for an application.
            runner.report(failure);
        }
        String path = chroot.inward(failure.path());
        return switch (failure.code()) {
            case RecipeFailure.CLOSED -> new IllegalStateException("the coordinator is closed");
            case RecipeFailure.LEASE_ENDED -> new LeaseLostException(path, failure.getMessage());
            default -> new RequestException(failure.code(), path, failure.getMessage());
        };
    }
}
