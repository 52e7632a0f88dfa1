package io.quorate.client;

import io.quorate.recipe.Mirror;
import io.quorate.recipe.SortedZnodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Turns what a mirror publishes into the value of a {@link View}, and into the calls of its listeners.
///
/// @param <C> a decoded znode
/// @param <T> the value
final class ViewState<C, T> implements Mirror.Listener<C> {
    /// @param <C> a decoded znode
    interface Decoder<C> {
        /// Null leaves the znode out.
        @Nullable
        C decode(String name, byte @Nullable [] data, int version);
    }

    /// Not a record, as comparing two values would take as long as copying one.
    final class Snapshot {
        final SortedZnodes<C> znodes;
        final T value;
        final boolean stale;

        /// Counts the changes of the value and of `stale`. A listener may have seen a change that is undone by now.
        long revision;

        Snapshot(SortedZnodes<C> znodes, boolean stale) {
            this.znodes = znodes;
            this.value = valueOf.apply(znodes);
            this.stale = stale;
        }

        /// New versions of the same data do not count.
        boolean hasValueOf(Snapshot other) {
            if (value instanceof Optional) {
                return value.equals(other.value);
            }
            if (znodes.size() != other.znodes.size()) {
                return false;
            }
            for (SortedZnodes.Change<C> change : znodes.changesSince(other.znodes)) {
                if (!change.keepsValue()) {
                    return false;
                }
            }
            return true;
        }
    }

    final Published<Snapshot> published;
    private final Decoder<C> decoder;
    private final Function<SortedZnodes<C>, T> valueOf;

    ViewState(Decoder<C> decoder, Function<SortedZnodes<C>, T> valueOf) {
        this.decoder = decoder;
        this.valueOf = valueOf;
        this.published = new Published<>(new Snapshot(new SortedZnodes<>(), true));
    }

    @Override
    public @Nullable C decode(String path, byte @Nullable [] data, int version) {
        return decoder.decode(path.substring(path.lastIndexOf('/') + 1), data, version);
    }

    @Override
    public void onChange(SortedZnodes<C> znodes, boolean stale) {
        Snapshot last = published.get();
        Snapshot next = new Snapshot(znodes, stale);
        next.revision = last.revision + (stale == last.stale && next.hasValueOf(last) ? 0 : 1);
        published.set(next);
    }

    void addValueListener(Callbacks callbacks, Consumer<? super T> listener) {
        published.subscribe(callbacks, listener, (last, now) -> {
            if (last == null || last.revision != now.revision) {
                listener.accept(now.value);
            }
        });
    }

    void addUpdateListener(Callbacks callbacks, Consumer<? super View.Update<T>> listener) {
        published.subscribe(callbacks, listener, (last, now) -> {
            Snapshot before = last == null ? new Snapshot(new SortedZnodes<>(), true) : last;
            List<ZnodeChange> changes = new ArrayList<>();
            now.znodes.changesSince(before.znodes).forEach(change -> changes.add(ZnodeChange.of(change)));
            if (last == null || last.stale != now.stale || !changes.isEmpty()) {
                listener.accept(new View.Update<>(before.value, now.value, List.copyOf(changes), now.stale));
            }
        });
    }
}
