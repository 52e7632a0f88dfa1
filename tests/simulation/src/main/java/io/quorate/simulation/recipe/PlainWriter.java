package io.quorate.simulation.recipe;

import io.quorate.model.Stat;
import io.quorate.protocol.client.Response;
import io.quorate.recipe.Recipe;
import io.quorate.recipe.RecipeFailure;
import io.quorate.recipe.Reply;
import io.quorate.recipe.ZnodeWrite;
import io.quorate.simulation.report.Guarantee;
import io.quorate.tree.Znode;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A thread of an application that updates, creates and deletes a znode without a lease, as the other processes do.
/// Each write has its own data, by which its commits are counted.
final class PlainWriter {
    private static final String PARENT = Stage.CHROOT + "/plain";
    private static final String PATH = PARENT + "/value";

    private final Stage stage;
    private final RecipeClient client;
    private final RandomGenerator random;
    private final Set<String> committed = new HashSet<>();
    private final Set<String> rejected = new HashSet<>();
    private @Nullable Recipe<?> pending;
    private Runnable onDone = () -> {};
    private int writes;

    PlainWriter(Stage stage, RecipeClient client) {
        this.stage = stage;
        this.client = client;
        random = client.process.random();
        stage.truth.onCommit(this::onCommit);
        rest();
    }

    private void rest() {
        client.process.schedule(stage.timeouts(random, 0, 0.2), () -> {
            if (stage.isCalm() || !client.isOpen()) {
                return;
            }
            if (random.nextInt(3) == 0) {
                delete(random.nextInt(4) == 0 ? PARENT : PATH);
            } else {
                await(
                        client.recipes.read(null, PATH, false),
                        found -> write(
                                found.map(data -> ((Response.Data) data).stat()).orElse(null)));
            }
        });
    }

    /// A deletion may stay in doubt, but only after a lost reply.
    private void delete(String path) {
        int lostReplies = client.lostReplies();
        Recipe<Boolean> deletion = client.recipes.deleteTree(null, path);
        pending = deletion;
        onDone = () -> {
            if (!(deletion.result().isCompletedExceptionally()
                    && deletion.result().exceptionNow() instanceof RecipeFailure failure
                    && failure.code() == Reply.CONNECTION_LOSS
                    && client.lostReplies() > lostReplies)) {
                var _ = Application.resultOf("a deletion by " + client.process, deletion.result());
            }
            rest();
        };
    }

    private void write(@Nullable Stat expected) {
        String text = client.process + "#" + writes++;
        await(client.recipes.write(null, PATH, expected, text.getBytes(StandardCharsets.UTF_8)), outcome -> {
            boolean isConflict = outcome == ZnodeWrite.Outcome.CONFLICT;
            if (outcome != ZnodeWrite.Outcome.UNKNOWN && isConflict == committed.contains(text)) {
                throw Guarantee.R_ONCE.violation("the write %s wrongly ends with %s", text, outcome);
            }
            if (isConflict) {
                rejected.add(text);
                stage.count(Situation.PLAIN_WRITE_IN_CONFLICT);
            } else if (outcome != ZnodeWrite.Outcome.WRITTEN) {
                stage.count(Situation.PLAIN_WRITE_IN_DOUBT);
            }
            rest();
        });
    }

    private void onCommit(Truth.Commit commit) {
        Znode znode = commit.after().find(PATH);
        if (znode != null && znode.stat().mzxid() == commit.txn().zxid().value()) {
            String text = Truth.text(znode.data());
            if (!committed.add(text) || rejected.contains(text)) {
                throw Guarantee.R_ONCE.violation("the write %s is applied twice, or after its conflict", text);
            }
        }
    }

    private <T> void await(Recipe<T> recipe, Consumer<T> next) {
        pending = recipe;
        onDone = () -> next.accept(Application.resultOf("a plain request of " + client.process, recipe.result()));
    }

    /// Called after each step of the process.
    void poll() {
        if (pending != null && pending.result().isDone()) {
            pending = null;
            onDone.run();
        }
    }
}
