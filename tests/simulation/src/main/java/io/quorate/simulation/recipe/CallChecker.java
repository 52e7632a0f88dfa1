package io.quorate.simulation.recipe;

import io.quorate.model.SessionId;
import io.quorate.protocol.client.Request;
import io.quorate.recipe.Recipe;
import io.quorate.recipe.RecipeFailure;
import io.quorate.simulation.report.Guarantee;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Traces each txn back to the {@link ZnodeCall} that has sent it, by its session and xid. The data could not tell: a
/// delete has none, and two calls may write the same.
///
/// Each lock protects one subtree, and one more is shared without a lock. A process has one call at a time in each.
final class CallChecker {
    static final String UNGUARDED = Stage.CHROOT + "/data-unguarded";

    private static final List<String> TOPS = tops();

    private record Origin(SessionId session, int xid) {}

    private record Pending(ZnodeCall call, CompletableFuture<?> result, Runnable next) {}

    private final Stage stage;
    private final LeaseChecker leases;
    private final Predicate<SessionId> isOperator;
    private final List<Pending> pending = new ArrayList<>();
    private final IdentityHashMap<Request, ZnodeCall> unsent = new IdentityHashMap<>();
    private final Map<Origin, ZnodeCall> sent = new HashMap<>();
    private @Nullable ZnodeCall starting;

    CallChecker(Stage stage, LeaseChecker leases, Predicate<SessionId> isOperator) {
        this.stage = stage;
        this.leases = leases;
        this.isOperator = isOperator;
        stage.truth.onCommit(this::onCommit);
    }

    private static List<String> tops() {
        List<String> tops = new ArrayList<>(List.of(UNGUARDED));
        Locks.ALL.forEach(lock -> tops.add(guardedBy(lock)));
        return List.copyOf(tops);
    }

    static String guardedBy(String lock) {
        return Stage.CHROOT + "/data-" + Locks.ALL.indexOf(lock);
    }

    /// Null if the path is in none of the subtrees.
    static @Nullable String topOf(@Nullable String path) {
        for (String top : TOPS) {
            if (path != null && Subtree.contains(top, path)) {
                return top;
            }
        }
        return null;
    }

    /// The subtree that a write would change, or null.
    static @Nullable String changedBy(Request request) {
        List<Request> operations = request instanceof Request.Multi multi ? multi.operations() : List.of(request);
        for (Request operation : operations.reversed()) {
            if (operation instanceof Request.Write && !(operation instanceof Request.Check)) {
                return topOf(operation.path());
            }
        }
        return null;
    }

    /// @param next gets the result, or null after a failure
    <T> void start(ZnodeCall call, Supplier<Recipe<T>> recipe, Consumer<@Nullable T> next) {
        call.client.process.note(() -> "CALLS " + call);
        boolean hasEnded = call.lease != null && !call.lease.isValid();
        starting = call;
        CompletableFuture<T> result = recipe.get().result();
        starting = null;
        if (hasEnded && !result.isCompletedExceptionally()) {
            throw Guarantee.R_GUARD.violation("%s is accepted after the end of its lease", call);
        }
        pending.add(new Pending(
                call, result, () -> next.accept(result.isCompletedExceptionally() ? null : result.resultNow())));
    }

    /// The request may wait for a connection until after the end of its call.
    void onRequested(RecipeClient client, Request request) {
        String top = changedBy(request);
        if (top == null) {
            return;
        }
        if (starting != null) {
            unsent.put(request, starting);
        }
        for (Pending one : pending) {
            if (one.call.client == client && one.call.top.equals(top) && !one.result.isDone()) {
                unsent.putIfAbsent(request, one.call);
            }
        }
    }

    void onSending(Request request, SessionId session, int xid) {
        ZnodeCall call = unsent.remove(request);
        if (call != null) {
            sent.put(new Origin(session, xid), call);
        }
    }

    private void onCommit(Truth.Commit commit) {
        String top = commit.changes().isEmpty()
                ? null
                : topOf(commit.changes().getLast().path());
        if (top == null) {
            return;
        }
        Subtree after = Subtree.of(commit.after(), top);
        pending.removeIf(one -> !one.call.client.isOpen());
        pending.stream().filter(one -> one.call.top.equals(top)).forEach(one -> one.call.onChanged(after));
        if (isOperator.test(commit.session())) {
            return;
        }
        ZnodeCall call =
                sent.get(new Origin(commit.session(), commit.txn().header().cxid()));
        if (call == null) {
            throw Guarantee.R_ONCE.violation(
                    "%s changes %s, but no call has asked for it", commit.txn().zxid(), top);
        }
        if (call.lease != null) {
            if (call.lease.succeeded || !leases.hasZnode(call.lease)) {
                throw Guarantee.R_GUARD.violation("%s is applied, although that is a former holder", call);
            }
            stage.count(Situation.CHANGES_COMMITTED_BY_A_HOLDER);
        }
        call.onApplied(
                Subtree.of(commit.before(), top), after, commit.txn().zxid().value());
    }

    /// Called after each step of the process.
    void poll(RecipeClient client) {
        for (Pending one :
                pending.stream().filter(any -> any.call.client == client).toList()) {
            Attempt lease = one.call.lease;
            if (one.result.isDone()) {
                pending.remove(one);
                check(one.call, one.result);
                one.next.run();
            } else if (lease != null && !lease.holds()) {
                throw Guarantee.R_GUARD.violation("%s still waits after the end of its lease", one.call);
            }
        }
    }

    private static void check(ZnodeCall call, CompletableFuture<?> result) {
        if (!result.isCompletedExceptionally()) {
            Object value = Objects.requireNonNull(result.resultNow());
            // The text of a response names its array, which differs between two runs of a seed.
            call.client.process.note(() -> "RETURNS " + (call.isRead() ? "" : value + " ") + "from " + call);
            if (call.lease != null && !call.lease.isValid() && call.isRead()) {
                throw Guarantee.R_GUARD.violation("%s succeeds after the end of its lease", call);
            }
            call.onResult(value);
        } else if (result.exceptionNow() instanceof RecipeFailure failure) {
            call.client.process.note(() -> "FAILS with code " + failure.code() + " in " + call);
            call.onFailure(failure);
        } else {
            throw Application.unexpected(call.toString(), result);
        }
    }

    /// A call of this process that has no result yet, or null.
    @Nullable
    ZnodeCall unfinished(RecipeClient client) {
        return pending.stream()
                .map(Pending::call)
                .filter(call -> call.client == client)
                .findFirst()
                .orElse(null);
    }
}
