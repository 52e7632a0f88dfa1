package io.quorate.recipe;

import io.quorate.model.ErrorCode;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Creates znodes in one txn with their missing parents: servers keep a container that has never had a child. Each
/// attempt adds one more parent, so it needs no permission further up than necessary.
///
/// Only the direct parent can be a container. The znodes above it belong to the application, which may give them data
/// or an ACL later. The chroot is always persistent.
final class MissingParents {
    private final Recipe<?> recipe;
    private final String parent;
    private final boolean isContainer;
    private final Consumer<RecipeFailure> onFailure;

    /// From the top down to `parent`.
    private final List<String> missing = new ArrayList<>(0);

    MissingParents(Recipe<?> recipe, String parent, boolean isContainer, Consumer<RecipeFailure> onFailure) {
        this.recipe = recipe;
        this.parent = parent;
        this.isContainer = isContainer;
        this.onFailure = onFailure;
    }

    void addNext() {
        missing.add(0, missing.isEmpty() ? parent : ZnodePath.parent(missing.get(0)));
    }

    /// Makes one attempt. After `onReply`, an error that another attempt would meet too goes to `onFailure`.
    void create(List<Request> children, Consumer<Reply> onReply) {
        List<Request> all = new ArrayList<>();
        for (String path : missing) {
            boolean container = isContainer && path.equals(parent) && path.length() > recipe.link.chroot.length();
            int flags = container ? Requests.CONTAINER : Requests.PERSISTENT;
            all.add(Requests.create(path, new byte[0], recipe.link.acl, flags));
        }
        all.addAll(children);
        recipe.send(all.size() == 1 ? all.get(0) : Requests.multi(all.toArray(Request[]::new)), reply -> {
            onReply.accept(reply);
            if (reply.is(ErrorCode.NO_NODE)) {
                addNext();
                return;
            }
            int index = Math.max(0, reply.failedOperation());
            String failed = index < missing.size() ? missing.get(index) : recipe.path;
            missing.clear();
            if (!reply.isOk() && !reply.isTemporary() && !reply.is(ErrorCode.NODE_EXISTS)) {
                onFailure.accept(new RecipeFailure(reply.code(), failed, null));
            }
        });
    }
}
