package io.quorate.client;

import io.quorate.recipe.Mirror;
import io.quorate.recipe.SortedZnodes;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A local copy of something on the servers that keeps itself up to date. It always has a value: without a
/// connection, the last one.
///
/// @param <T> the immutable value
public final class View<T> implements AutoCloseable {
    /// What has changed since the previous call of a listener.
    ///
    /// @param previous the value of that call, or an empty one; it has the data of deleted znodes
    /// @param changes in the order of their paths
    /// @param isStale as {@link View#isStale}, for this value
    /// @param <T> the immutable value
    public record Update<T>(T previous, T value, List<ZnodeChange> changes, boolean isStale) {}

    private final RecipeCalls calls;
    private final ViewState<?, T> state;
    private final Mirror<?> mirror;

    private View(RecipeCalls calls, ViewState<?, T> state, Mirror<?> mirror) {
        this.calls = calls;
        this.state = state;
        this.mirror = mirror;
    }

    /// @param path without the chroot
    static View<Optional<ZnodeValue>> ofZnode(RecipeCalls calls, String path) throws InterruptedException {
        return open(
                calls,
                calls.outward(path),
                Mirror.Scope.ZNODE,
                View::decode,
                found -> ZnodeList.of(found).stream().findFirst());
    }

    /// @param path without the chroot
    static View<SortedMap<String, ZnodeValue>> ofTree(RecipeCalls calls, String path) throws InterruptedException {
        return open(calls, calls.outward(path), Mirror.Scope.TREE, View::decode, ZnodeMap::of);
    }

    private static ZnodeValue decode(String unusedName, byte @Nullable [] data, int version) {
        return new ZnodeValue(data, version);
    }

    /// Waits for the first value.
    static <C, T> View<T> open(
            RecipeCalls calls,
            String path,
            Mirror.Scope scope,
            ViewState.Decoder<C> decoder,
            Function<SortedZnodes<C>, T> valueOf)
            throws InterruptedException {
        ViewState<C, T> state = new ViewState<>(decoder, valueOf);
        Mirror<C> mirror = calls.start(recipes -> recipes.mirror(path, scope, state));
        calls.awaitOrDetach(mirror, path);
        return new View<>(calls, state, mirror);
    }

    /// The current value. This asks no server and never blocks.
    public T get() {
        return state.published.get().value;
    }

    /// Whether the value may be out of date: there is no connection, the server has been silent for
    /// a sixth of the session timeout, the view is catching up after a reconnect, it cannot be
    /// read, it shows a part of a multi, or it is closed.
    public boolean isStale() {
        return state.published.get().stale;
    }

    /// Calls `listener` with the current value, and again when the value or {@link #isStale} changes. The calls are
    /// made on another thread, one at a time. A slow listener skips values, but always gets the last one.
    public void onChange(Consumer<? super T> listener) {
        state.addValueListener(calls.callbacks, Objects.requireNonNull(listener, "listener"));
    }

    /// Like {@link #onChange}, but tells which znodes have changed, also if only their version has. The first call
    /// has all znodes as created. A slow listener gets several changes at once, and the last version of each znode.
    public void onUpdate(Consumer<? super Update<T>> listener) {
        state.addUpdateListener(calls.callbacks, Objects.requireNonNull(listener, "listener"));
    }

    /// Removes a listener of either kind, though a call may still be running.
    ///
    /// @return false if this object is no listener. Each evaluation of a method reference makes another object.
    public boolean removeListener(Consumer<?> listener) {
        return state.published.unsubscribe(listener);
    }

    /// Stops following the servers. Listeners are not called any more, though a call may still be running.
    @Override
    public void close() {
        state.published.mute();
        calls.runner.run(mirror::cancel);
    }
}
