package io.quorate.recipe;

/// A lock as one contender asks for it.
///
/// @param owner the data of the contender's znodes
/// @param visibleToKazoo whether there is a second znode with kazoo's name: no name is understood by both kazoo and
///     Curator. Missing parents are then persistent, as kazoo fails if they disappear.
/// @param permits how many may hold it at once; 1 except for a semaphore
public record LockSpec(String path, LockKind kind, String owner, boolean visibleToKazoo, int permits) {
    /// Whether a place that was made for this can serve the other contender too.
    boolean fits(LockSpec other) {
        return kind == other.kind && visibleToKazoo == other.visibleToKazoo && permits == other.permits;
    }
}
