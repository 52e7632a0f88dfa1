package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A value for each simulated server, whose ids are small. Checkers look up dozens in each step,
/// which took 5 % of a storm's time with hash maps.
final class ByServer<T> {
    private final List<@Nullable T> values = new ArrayList<>();

    @Nullable
    T get(ServerId server) {
        return server.value() < values.size() ? values.get((int) server.value()) : null;
    }

    void put(ServerId server, @Nullable T value) {
        while (values.size() <= server.value()) {
            values.add(null);
        }
        values.set((int) server.value(), value);
    }

    void remove(ServerId server) {
        put(server, null);
    }
}
