package io.quorate.simulation.recipe;

import io.quorate.recipe.LockKind;
import io.quorate.recipe.Mirror;
import io.quorate.recipe.RecipeFailure;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.report.InvariantViolation;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A process that uses all recipes: threads that take locks, a registration, and views that come and go.
final class Application {
    private static final int MAX_VIEWS = 3;

    /// What the applications of a run use. Few paths give more contention, and many give more mixtures.
    record Workload(
            List<String> locks, List<String> services, int threads, boolean hasPlainWrites, boolean hasTransactions) {
        static Workload of(RandomGenerator random) {
            return new Workload(
                    random.nextBoolean() ? Locks.ALL : List.of(Stage.pick(random, Locks.ALL)),
                    Registrations.SERVICES.subList(0, 1 + random.nextInt(2)),
                    Stage.pick(random, 1, 1, 2, 6),
                    random.nextInt(4) == 0,
                    random.nextInt(3) == 0);
        }
    }

    final RecipeClient client;
    final Registrant registrant;

    private final Stage stage;
    private final LeaseChecker leases;
    private final CallChecker calls;
    private final Registrations registrations;
    private final Workload workload;
    private final RandomGenerator random;
    private final List<LockUser> threads = new ArrayList<>();
    private final List<CheckedView> views = new ArrayList<>();
    private final @Nullable PlainWriter writer;
    private final List<Attempt> probes = new ArrayList<>();

    Application(
            Stage stage,
            RecipeClient client,
            Workload workload,
            LeaseChecker leases,
            CallChecker calls,
            Registrations registrations) {
        this.stage = stage;
        this.client = client;
        this.workload = workload;
        this.leases = leases;
        this.calls = calls;
        this.registrations = registrations;
        random = client.process.random();
        client.sharesName = workload.threads() > 2 && client.host > 0;
        registrant = new Registrant(
                stage,
                client,
                workload.services().get(client.host % workload.services().size()));
        for (int i = 0; i < workload.threads(); i++) {
            threads.add(new LockUser(stage, leases, calls, client, workload.locks()));
        }
        writer = workload.hasPlainWrites() ? new PlainWriter(stage, client) : null;
        client.process.afterStep(this::poll);
        client.process.schedule(0, () -> {
            registrant.register(false);
            watch();
            changeLater();
            if (workload.hasTransactions()) {
                new ZnodeUser(stage, calls, client, null).next();
            }
        });
    }

    /// The result of a recipe that is done. No fault of a run justifies a failure.
    static <T> T resultOf(String what, CompletableFuture<T> result) {
        if (result.isCompletedExceptionally()) {
            throw unexpected(what, result);
        }
        return result.resultNow();
    }

    static InvariantViolation unexpected(String what, CompletableFuture<?> failed) {
        return Guarantee.R_NO_ERROR.violation(
                "%s fails with %s",
                what,
                failed.exceptionNow() instanceof RecipeFailure failure
                        ? "code " + failure.code() + " for " + failure.path()
                        : failed.exceptionNow());
    }

    private void watch() {
        if (workload.hasPlainWrites() && random.nextBoolean()) {
            views.add(new CheckedView(stage, client, registrations, Multis.TREE, Mirror.Scope.TREE));
            return;
        }
        Mirror.Scope scope =
                random.nextInt(3) == 0 ? Mirror.Scope.INSTANCES : Stage.pick(random, List.of(Mirror.Scope.values()));
        String path = switch (scope) {
            case INSTANCES -> Stage.pick(random, workload.services());
            case CHILDREN -> Locks.ELECTION;
            case ZNODE, TREE -> pathNearOtherRecipes();
        };
        views.add(new CheckedView(stage, client, registrations, path, scope));
    }

    /// A znode that other recipes of this process may watch too, or one above it.
    private String pathNearOtherRecipes() {
        String lock = Stage.pick(random, workload.locks());
        List<String> paths =
                new ArrayList<>(List.of(Stage.CHROOT, Truth.parent(registrant.path), registrant.path, lock));
        if (random.nextBoolean()) {
            stage.truth.children(lock).forEach(znode -> paths.add(lock + "/" + znode.nameString()));
        }
        return Stage.pick(random, paths);
    }

    private void changeLater() {
        client.process.schedule(stage.timeouts(random, 0, random.nextInt(3) == 0 ? 0.005 : 2), () -> {
            if (stage.isCalm() || !client.isOpen()) {
                return;
            }
            switch (random.nextInt(6)) {
                case 0 -> registrant.unregister();
                case 1, 2 -> registrant.register(random.nextInt(4) == 0);
                default -> {
                    int index = random.nextInt(MAX_VIEWS);
                    if (index < views.size()) {
                        views.remove(index).close();
                    } else {
                        watch();
                    }
                }
            }
            changeLater();
        });
    }

    private void poll() {
        if (!client.isOpen()) {
            return;
        }
        threads.forEach(LockUser::poll);
        calls.poll(client);
        views.forEach(CheckedView::poll);
        registrant.poll();
        if (writer != null) {
            writer.poll();
        }
        for (String lock : workload.locks()) {
            if (client.hasCaughtUpWith(lock)) {
                leases.queues.checkNoOrphans(client, lock);
            }
        }
        for (Attempt probe : probes) {
            if (probe.token != 0) {
                leases.follow(probe);
            } else if (!probe.left && probe.contender.result().isDone()) {
                leases.onGranted(probe);
            }
        }
    }

    /// Takes a lock, and keeps it until {@link #leaveAll}.
    Attempt hold(String lock) {
        return hold(lock, false);
    }

    Attempt hold(String lock, boolean visibleToKazoo) {
        probes.add(leases.begin(client, lock, LockKind.MUTEX, visibleToKazoo, true));
        return probes.getLast();
    }

    /// Closes the recipes and the session.
    void close() {
        leases.onClosing(client);
        client.close();
        if (leases.holders().contains(client) || !client.recipes.isIdle()) {
            throw Guarantee.R_LEAK.violation("%s is closed, but still has leases or recipes", client.process);
        }
    }

    /// Ends all recipes, and keeps the session.
    void leaveAll() {
        views.forEach(CheckedView::close);
        views.clear();
        registrant.unregister();
        probes.reversed().forEach(Attempt::leave);
    }

    /// What has not come to rest yet, or null.
    @Nullable
    InvariantViolation unsettled() {
        for (LockUser thread : threads) {
            Object unfinished = thread.unfinished();
            if (unfinished != null) {
                return Guarantee.R_SERVED.violation("%s still waits for %s", client.process, unfinished);
            }
        }
        ZnodeCall call = calls.unfinished(client);
        if (call != null) {
            return Guarantee.R_SERVED.violation("%s does not end", call);
        }
        return views.stream()
                .filter(view -> !view.isRight())
                .findFirst()
                .map(CheckedView::wrong)
                .orElse(null);
    }
}
