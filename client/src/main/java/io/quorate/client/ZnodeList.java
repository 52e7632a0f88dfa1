package io.quorate.client;

import io.quorate.recipe.SortedZnodes;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/// Shows the values of {@link SortedZnodes} as an unmodifiable list. Its first reader copies them, so the coordinator
/// does not.
final class ZnodeList<V> extends AbstractList<V> implements RandomAccess {
    private final SortedZnodes<V> znodes;
    private volatile @Nullable List<V> copy;

    private ZnodeList(SortedZnodes<V> znodes) {
        this.znodes = znodes;
    }

    static <V> List<V> of(SortedZnodes<V> znodes) {
        return Collections.unmodifiableList(new ZnodeList<>(znodes));
    }

    @Override
    public V get(int index) {
        List<V> values = copy;
        return (values == null ? copy() : values).get(index);
    }

    private List<V> copy() {
        List<V> values = new ArrayList<>(size());
        znodes.forEach(znode -> values.add(znode.value()));
        copy = values;
        return values;
    }

    @Override
    public int size() {
        return znodes.size();
    }
}
