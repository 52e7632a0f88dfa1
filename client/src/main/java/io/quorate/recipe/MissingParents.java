package io.quorate.recipe;

import io.quorate.model.ErrorCode;
import io.quorate.model.ZnodePath;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/// Creates the parents of a znode. It begins with the nearest, so that it needs no permission further up than
/// necessary. The chroot is persistent in any case.
final class MissingParents {
    private final Recipe<?> recipe;
    private final boolean asContainers;
    private final Consumer<RecipeFailure> onFailure;
    private final Deque<String> missing = new ArrayDeque<>(0);

    MissingParents(Recipe<?> recipe, boolean asContainers, Consumer<RecipeFailure> onFailure) {
        this.recipe = recipe;
        this.asContainers = asContainers;
        this.onFailure = onFailure;
    }

    void add(String path) {
        missing.push(path);
    }

    boolean isEmpty() {
        return missing.isEmpty();
    }

    void createNext() {
        String path = missing.getFirst();
        boolean container = asContainers && path.length() > recipe.link.chroot.length();
        int flags = container ? Requests.CONTAINER : Requests.PERSISTENT;
        recipe.send(Requests.create(path, new byte[0], recipe.link.acl, flags), reply -> {
            if (reply.isOk() || reply.is(ErrorCode.NODE_EXISTS)) {
                missing.pop();
            } else if (reply.is(ErrorCode.NO_NODE)) {
                missing.push(ZnodePath.parent(path));
            } else if (!reply.isTemporary()) {
                missing.clear();
                onFailure.accept(new RecipeFailure(reply.code(), path, null));
            }
        });
    }
}
