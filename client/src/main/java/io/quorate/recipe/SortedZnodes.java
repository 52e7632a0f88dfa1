package io.quorate.recipe;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Immutable znodes in the order of their paths, as a weight-balanced tree. A changed copy shares all but one branch
/// with the original, so neither a change nor the difference of two copies visits the whole tree.
///
/// @param <T> a decoded znode
public final class SortedZnodes<T> {
    /// @param <T> a decoded znode
    public record Entry<T>(String path, T value, int version, long mzxid, int aversion) {}

    /// @param before null if the znode is new
    /// @param after null if it is gone
    /// @param <T> a decoded znode
    public record Change<T>(
            String path,
            @Nullable Entry<T> before,
            @Nullable Entry<T> after) {
        public boolean keepsValue() {
            return before != null && after != null && before.value().equals(after.value());
        }
    }

    // The only integer parameters that keep such a tree balanced (Hirai and Yamamoto, 2011).
    private static final int MAX_RATIO = 3;
    private static final int SINGLE_ROTATION_RATIO = 2;

    private final SortedZnodes<T> left;
    private final SortedZnodes<T> right;
    private final @Nullable Entry<T> entry;
    private final int size;

    /// Has no znodes.
    public SortedZnodes() {
        left = this;
        right = this;
        entry = null;
        size = 0;
    }

    private SortedZnodes(SortedZnodes<T> left, Entry<T> entry, SortedZnodes<T> right) {
        this.left = left;
        this.entry = entry;
        this.right = right;
        size = left.size + 1 + right.size;
    }

    public int size() {
        return size;
    }

    private Entry<T> entry() {
        return Objects.requireNonNull(entry);
    }

    public Entry<T> get(int index) {
        Objects.checkIndex(index, size);
        if (index == left.size) {
            return entry();
        }
        return index < left.size ? left.get(index) : right.get(index - left.size - 1);
    }

    public @Nullable Entry<T> find(String path) {
        return subtreeAt(path).entry;
    }

    /// How many paths are less than `path`.
    public int rank(String path) {
        if (entry == null) {
            return 0;
        }
        return path.compareTo(entry.path()) <= 0 ? left.rank(path) : left.size + 1 + right.rank(path);
    }

    public void forEach(Consumer<Entry<T>> action) {
        if (entry != null) {
            left.forEach(action);
            action.accept(entry);
            right.forEach(action);
        }
    }

    /// Returns this object if it has that entry.
    public SortedZnodes<T> with(Entry<T> added) {
        int order = entry == null ? 0 : added.path().compareTo(entry.path());
        if (order == 0) {
            boolean isKnown = entry != null && entry.mzxid() == added.mzxid() && entry.equals(added);
            return isKnown ? this : new SortedZnodes<>(left, added, right);
        }
        SortedZnodes<T> before = order < 0 ? left : right;
        SortedZnodes<T> after = before.with(added);
        if (after.equals(before)) {
            return this;
        }
        return order < 0 ? balanced(after, entry(), right) : balanced(left, entry(), after);
    }

    public SortedZnodes<T> without(String path) {
        int order = entry == null ? 0 : path.compareTo(entry.path());
        if (order != 0) {
            return order < 0
                    ? balanced(left.without(path), entry(), right)
                    : balanced(left, entry(), right.without(path));
        }
        if (right.size == 0) {
            return left;
        }
        Entry<T> next = right.get(0);
        return balanced(left, next, right.without(next.path()));
    }

    private int weight() {
        return size + 1;
    }

    private static <T> SortedZnodes<T> balanced(SortedZnodes<T> left, Entry<T> entry, SortedZnodes<T> right) {
        if (right.weight() > MAX_RATIO * left.weight()) {
            boolean isSingle = right.left.weight() < SINGLE_ROTATION_RATIO * right.right.weight();
            return new SortedZnodes<>(left, entry, isSingle ? right : right.rotatedRight()).rotatedLeft();
        }
        if (left.weight() > MAX_RATIO * right.weight()) {
            boolean isSingle = left.right.weight() < SINGLE_ROTATION_RATIO * left.left.weight();
            return new SortedZnodes<>(isSingle ? left : left.rotatedLeft(), entry, right).rotatedRight();
        }
        return new SortedZnodes<>(left, entry, right);
    }

    private SortedZnodes<T> rotatedLeft() {
        return new SortedZnodes<>(new SortedZnodes<>(left, entry(), right.left), right.entry(), right.right);
    }

    private SortedZnodes<T> rotatedRight() {
        return new SortedZnodes<>(left.left, left.entry(), new SortedZnodes<>(left.right, entry(), right));
    }

    /// The znodes that were created, written or deleted, in the order of their paths.
    public List<Change<T>> changesSince(SortedZnodes<T> earlier) {
        List<Change<T>> changes = new ArrayList<>();
        addChanges(earlier, changes);
        return changes;
    }

    /// Two subtrees with the same path at their top can be compared side by side. New data leaves the shape as it is.
    private void addChanges(SortedZnodes<T> earlier, List<Change<T>> changes) {
        if (equals(earlier)) {
            return;
        }
        if (entry != null && earlier.entry != null && entry.path().equals(earlier.entry.path())) {
            left.addChanges(earlier.left, changes);
            addIfWritten(earlier.entry, entry, changes);
            right.addChanges(earlier.right, changes);
            return;
        }
        int first = changes.size();
        earlier.forEachNotIn(this, before -> {
            if (find(before.path()) == null) {
                changes.add(new Change<>(before.path(), before, null));
            }
        });
        forEachNotIn(earlier, after -> addIfWritten(earlier.find(after.path()), after, changes));
        changes.subList(first, changes.size()).sort(Comparator.comparing(Change::path));
    }

    private static <T> void addIfWritten(@Nullable Entry<T> before, Entry<T> after, List<Change<T>> changes) {
        if (before == null || before.mzxid() != after.mzxid() || !before.value().equals(after.value())) {
            changes.add(new Change<>(after.path(), before, after));
        }
    }

    /// Skips the subtrees that both share.
    private void forEachNotIn(SortedZnodes<T> other, Consumer<Entry<T>> action) {
        if (entry != null && !equals(other.subtreeAt(entry.path()))) {
            left.forEachNotIn(other, action);
            action.accept(entry);
            right.forEachNotIn(other, action);
        }
    }

    private SortedZnodes<T> subtreeAt(String path) {
        int order = entry == null ? 0 : path.compareTo(entry.path());
        return order == 0 ? this : (order < 0 ? left : right).subtreeAt(path);
    }
}
