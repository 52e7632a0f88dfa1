package io.quorate.client;

import io.quorate.recipe.Mirror;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A local copy of something on the servers that keeps itself up to date. It always has a value: without a
/// connection, the last one.
///
/// @param <T> the immutable value
public final class View<T> implements AutoCloseable {
    private record State<T>(T value, boolean stale) {}

    private final RecipeCalls calls;
    private final Published<State<T>> state;
    private volatile Runnable leave = () -> {};

    private View(RecipeCalls calls, T empty) {
        this.calls = calls;
        this.state = new Published<>(new State<>(empty, true));
    }

    /// @param path without the chroot
    static View<Optional<ZnodeValue>> ofZnode(RecipeCalls calls, String path) throws InterruptedException {
        return open(
                calls,
                calls.outward(path),
                Mirror.Scope.ZNODE,
                (name, data) -> new ZnodeValue(data),
                found -> found.stream().findFirst());
    }

    /// @param path without the chroot
    static View<SortedMap<String, ZnodeValue>> ofTree(RecipeCalls calls, String path) throws InterruptedException {
        String prefix = path.equals("/") ? path : path + "/";
        return open(
                calls,
                calls.outward(path),
                Mirror.Scope.TREE,
                (name, data) -> Map.entry(name.isEmpty() ? path : prefix + name, new ZnodeValue(data)),
                View::toMap);
    }

    private static SortedMap<String, ZnodeValue> toMap(List<Map.Entry<String, ZnodeValue>> znodes) {
        SortedMap<String, ZnodeValue> map = new TreeMap<>();
        znodes.forEach(znode -> map.put(znode.getKey(), znode.getValue()));
        return Collections.unmodifiableSortedMap(map);
    }

    /// Waits for the first value.
    static <C, T> View<T> open(
            RecipeCalls calls,
            String path,
            Mirror.Scope scope,
            BiFunction<String, byte @Nullable [], @Nullable C> decoder,
            Function<List<C>, T> valueOf)
            throws InterruptedException {
        View<T> view = new View<>(calls, valueOf.apply(List.of()));
        Mirror.Listener<C> listener = new Mirror.Listener<>() {
            @Override
            public @Nullable C decode(String name, byte @Nullable [] data) {
                return decoder.apply(name, data);
            }

            @Override
            public void onChange(List<C> znodes, boolean stale) {
                view.state.set(new State<>(valueOf.apply(znodes), stale));
            }
        };
        Mirror<C> mirror = calls.start(recipes -> recipes.mirror(path, scope, listener));
        view.leave = mirror::cancel;
        calls.await(mirror, path);
        return view;
    }

    /// The current value. This asks no server and never blocks.
    public T get() {
        return state.get().value();
    }

    /// Whether the value may be out of date: there is no connection, the server has been silent for
    /// a sixth of the session timeout, the view is catching up after a reconnect, it cannot be
    /// read, or it is closed.
    public boolean isStale() {
        return state.get().stale();
    }

    /// Calls `listener` with the current value, and again when the value or {@link #isStale} changes. The calls are
    /// made on another thread, one at a time. A slow listener skips values, but always gets the last one.
    public void onChange(Consumer<? super T> listener) {
        Objects.requireNonNull(listener, "listener");
        state.subscribe(calls.callbacks, current -> listener.accept(current.value()));
    }

    /// Stops following the servers. Listeners are not called any more, though a call may still be running.
    @Override
    public void close() {
        state.mute();
        calls.runner.run(leave);
    }
}
