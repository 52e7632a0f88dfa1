package io.quorate.runtime.http;

import io.quorate.tree.Tree;

/// A snapshot that an operator has sent to `restore`.
///
/// @param snapshot with the marker in it
/// @param forced whether to restore it even if it was restored before
record Upload(Tree snapshot, RestoreMarker marker, boolean forced) {
    /// See {@link RestoreMarker#isRepeat}.
    boolean isRepeat(Tree current) throws CommandRejectedException {
        return !forced && marker.isRepeat(current, snapshot);
    }
}
