package io.quorate.client;

import io.quorate.model.Stat;
import io.quorate.protocol.client.Response;
import io.quorate.recipe.Contender;
import io.quorate.recipe.Recipe;
import io.quorate.recipe.Recipes;
import io.quorate.recipe.TransactionStep;
import io.quorate.recipe.TreeDeletion;
import io.quorate.recipe.ZnodeWrite.Outcome;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Carries out the calls that {@link Znodes} and {@link Guard} have in common.
final class ZnodeCalls {
    private static final long OUTAGE_CHECK_MILLIS = 1000;
    private static final long LEASE_CHECK_MILLIS = 100;

    private final RecipeCalls calls;

    /// Null without a lease.
    private final @Nullable Contender holder;

    ZnodeCalls(RecipeCalls calls, @Nullable Contender holder) {
        this.calls = calls;
        this.holder = holder;
    }

    String outward(String path) {
        return calls.outward(path);
    }

    Optional<ZnodeValue> read(String path) throws InterruptedException {
        return readData(outward(path)).map(ZnodeCalls::value);
    }

    List<String> list(String path) throws InterruptedException {
        String znode = outward(path);
        return run(recipes -> recipes.read(holder, znode, true), znode).stream()
                .flatMap(found -> ((Response.Names) found).names().stream())
                .sorted()
                .collect(Collectors.toUnmodifiableList());
    }

    boolean create(String path, ZnodeValue value) throws InterruptedException {
        return write(outward(path), null, value);
    }

    void commit(List<TransactionStep> changes) throws InterruptedException {
        checkApplied(
                run(recipes -> recipes.commit(holder, changes), changes.get(0).path()), changes);
    }

    /// A holder's write that creates no parents.
    void apply(TransactionStep change) throws InterruptedException {
        Contender guarded = Objects.requireNonNull(holder);
        checkApplied(run(recipes -> recipes.guardedWrite(guarded, change), change.path()), List.of(change));
    }

    private void checkApplied(Outcome outcome, List<TransactionStep> changes) {
        if (outcome != Outcome.SAME_DATA || changes.stream().anyMatch(TransactionStep::isExclusive)) {
            checkKnown(outcome, changes.get(0).path());
        }
    }

    ZnodeValue update(String path, Function<Optional<ZnodeValue>, ZnodeValue> function) throws InterruptedException {
        Objects.requireNonNull(function, "function");
        String znode = outward(path);
        try (UpdateQueues.Turn turn = calls.updates.join(znode)) {
            long beginNanos = System.nanoTime();
            // After the end of the lease, the read fails at once.
            while (!turn.await(holder == null ? OUTAGE_CHECK_MILLIS : LEASE_CHECK_MILLIS) && !hasLeaseEnded()) {
                calls.checkOutage(beginNanos, znode);
            }
            long warnNanos = System.nanoTime() + calls.requestTimeoutNanos();
            while (true) {
                Optional<Response.Data> found = readData(znode);
                Stat stat = found.map(Response.Data::stat).orElse(null);
                ZnodeValue next = turn.run(() -> function.apply(found.map(ZnodeCalls::value)));
                if (write(znode, stat, Objects.requireNonNull(next, "the new value"))) {
                    return new ZnodeValue(next.sharedBytes(), stat == null ? 0 : stat.version() + 1);
                }
                if (System.nanoTime() - warnNanos >= 0) {
                    warnNanos = System.nanoTime() + calls.requestTimeoutNanos();
                    calls.runner.log.warn(
                            CoordinatorLog.Topic.FAILURE,
                            "An update of " + path + " is still retrying, as other clients always write first. Let all"
                                    + " writers take a lock, or interrupt the thread");
                }
            }
        }
    }

    private boolean hasLeaseEnded() {
        return holder != null && holder.end().isDone();
    }

    boolean deleteTree(String path) throws InterruptedException {
        if (path.equals("/")) {
            throw new IllegalArgumentException("/ cannot be deleted; name a znode below it");
        }
        String znode = outward(path);
        TreeDeletion deletion = calls.start(recipes -> recipes.deleteTree(holder, znode));
        long before = -1;
        long deleted = 0;
        while (deleted > before
                && !calls.isDoneWithin(deletion.result(), deletion::cancel, calls.requestTimeoutNanos())) {
            before = deleted;
            deleted = calls.runner.call(ignored -> deletion.deleted());
        }
        return calls.await(deletion, znode, 0);
    }

    private Optional<Response.Data> readData(String znode) throws InterruptedException {
        return run(recipes -> recipes.read(holder, znode, false), znode).map(Response.Data.class::cast);
    }

    /// @return false if another write came first
    private boolean write(String znode, @Nullable Stat expected, ZnodeValue value) throws InterruptedException {
        byte[] data = value.sharedBytes();
        Outcome outcome = run(recipes -> recipes.write(holder, znode, expected, data), znode);
        checkKnown(outcome, znode);
        return outcome == Outcome.WRITTEN;
    }

    private void checkKnown(Outcome outcome, String znode) {
        if (outcome == Outcome.UNKNOWN) {
            throw inDoubt(znode, "later changes hide whether the write was applied");
        }
        if (outcome == Outcome.SAME_DATA) {
            throw inDoubt(znode, "the change was made, by this call or another");
        }
    }

    private <T> T run(Function<Recipes, Recipe<T>> recipe, String znode) throws InterruptedException {
        return calls.await(calls.start(recipe), znode);
    }

    private RequestException inDoubt(String znode, String finding) {
        return RequestException.of(Failure.CONNECTION_LOSS, calls.inward(znode), "the reply was lost, and " + finding);
    }

    private static ZnodeValue value(Response.Data found) {
        return new ZnodeValue(found.data(), found.stat().version());
    }
}
