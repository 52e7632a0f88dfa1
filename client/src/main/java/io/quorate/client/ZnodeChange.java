package io.quorate.client;

import io.quorate.recipe.SortedZnodes;
import java.util.Objects;

/// How a znode of a {@link View} differs from the previous {@link View.Update}.
///
/// @param path without the chroot
/// @param version of its data; for a deleted znode, the last that the view has shown
public record ZnodeChange(Kind kind, String path, int version) {
    /// A znode that was deleted and created again between two updates counts as `UPDATED`.
    public enum Kind {
        CREATED,
        UPDATED,
        DELETED
    }

    static ZnodeChange of(SortedZnodes.Change<?> change) {
        SortedZnodes.Entry<?> after = change.after();
        if (after == null) {
            return new ZnodeChange(
                    Kind.DELETED,
                    change.path(),
                    Objects.requireNonNull(change.before()).version());
        }
        return new ZnodeChange(change.before() == null ? Kind.CREATED : Kind.UPDATED, change.path(), after.version());
    }
}
