package io.quorate.client;

import io.quorate.recipe.Recipe;
import io.quorate.recipe.RecipeFailure;
import io.quorate.recipe.Recipes;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/// Lets an application's thread wait for a recipe, and turns its failure into an exception of the API.
final class RecipeCalls {
    final RecipeRunner runner;
    final Callbacks callbacks = new Callbacks();

    private final Chroot chroot;
    private final int requestTimeoutMillis;

    RecipeCalls(RecipeRunner runner, ClientSettings settings) {
        this.runner = runner;
        this.chroot = settings.servers().chroot();
        this.requestTimeoutMillis = settings.requestTimeoutMillis();
    }

    /// Checks a path of the application, and adds the chroot.
    String outward(String path) {
        ZnodePath.check(path);
        return chroot.outward(path);
    }

    /// Starts nothing in an interrupted thread, whose caller could not know what has happened.
    <R extends Recipe<?>> R start(Function<Recipes, R> recipe) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return runner.call(recipe);
    }

    /// Waits for at most the request timeout. Without a result, the recipe is cancelled.
    <T> T await(Recipe<T> recipe, String path) throws InterruptedException {
        try {
            return await(recipe, TimeUnit.MILLISECONDS.toNanos(requestTimeoutMillis));
        } catch (TimeoutException ignored) {
            throw runner.session().timedOut(chroot.inward(path));
        }
    }

    <T> T await(Recipe<T> recipe, long nanos) throws InterruptedException, TimeoutException {
        try {
            return recipe.result().get(nanos, TimeUnit.NANOSECONDS);
        } catch (InterruptedException | TimeoutException e) {
            runner.run(recipe::cancel);
            throw e;
        } catch (ExecutionException e) {
            throw translated(e);
        }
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
            throw translated(e);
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

    private RuntimeException translated(ExecutionException e) {
        if (!(e.getCause() instanceof RecipeFailure failure)) {
            return new IllegalStateException("a recipe has failed unexpectedly", e);
        }
        String path = chroot.inward(failure.path());
        return switch (failure.code()) {
            case RecipeFailure.CLOSED -> new IllegalStateException("the coordinator is closed");
            case RecipeFailure.LEASE_ENDED -> new LeaseLostException(path, failure.getMessage());
            default -> new RequestException(failure.code(), path, failure.getMessage());
        };
    }
}
