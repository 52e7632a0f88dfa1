package io.quorate.console;

import io.quorate.admin.Fields;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// How far one request for a subtree is. Its page asks for that in other requests. Thread-safe.
final class Progress {
    private record Step(long total, LongSupplier done) {}

    private final @Nullable String id;
    private volatile @Nullable Step step;

    /// @param id the parameter `progress`, a random text that only the request's page knows
    Progress(@Nullable String id) {
        this.id = id;
    }

    /// @param done is called on other threads
    void count(long total, LongSupplier done) {
        step = new Step(total, done);
    }

    /// Empty for another id, and until the writes begin.
    Fields fields(String askedId) {
        Step now = step;
        return now == null || !askedId.equals(id)
                ? new Fields()
                : new Fields().with("count", now.done().getAsLong()).with("total", now.total());
    }
}
