package io.quorate.simulation.recipe;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.tree.Znode;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.random.RandomGenerator;

/// The operator's bursts of multis. Each gives two znodes of a tree the same number, and replaces a third.
final class Multis {
    static final String TREE = Stage.CHROOT + "/multis";

    private final Stage stage;
    private final RecipeClient operator;
    private final RandomGenerator random;

    Multis(Stage stage, RecipeClient operator) {
        this.stage = stage;
        this.operator = operator;
        random = operator.process.random();
    }

    void start() {
        operator.process.schedule(stage.timeouts(random, 0, random.nextInt(12) == 0 ? 1 : 0.001), () -> {
            if (stage.isCalm()) {
                return;
            }
            if (operator.isConnected()) {
                operator.send(new Request.Multi(OpCode.MULTI, next()), _ -> start());
            } else {
                start();
            }
        });
    }

    private List<Request> next() {
        Znode top = stage.truth.tree().find(TREE);
        int number = top == null ? 0 : top.stat().version() + 1;
        byte[] data = Integer.toString(number).getBytes(StandardCharsets.UTF_8);
        if (top == null) {
            return List.of(create(TREE, data), create(TREE + "/fixed", data), create(TREE + "/0", data));
        }
        return List.of(
                new Request.SetData(TREE, data, number - 1),
                new Request.Delete(TREE + "/" + (number - 1), -1),
                create(TREE + "/" + number, data),
                new Request.SetData(TREE + "/fixed", data, -1));
    }

    private static Request create(String path, byte[] data) {
        return new Request.Create(OpCode.CREATE, path, data, List.copyOf(Acl.OPEN), 0, 0);
    }

    static boolean isWhole(List<CheckedView.Child> tree) {
        return tree.size() == 3
                && tree.stream().map(CheckedView.Child::data).distinct().count() == 1;
    }
}
