package io.quorate.simulation.reference;

import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// All versions of a value, by zxid. Null means that the value does not exist.
final class Versions<T> {
    private final TreeMap<Long, @Nullable T> values = new TreeMap<>();

    /// Sets the value from `zxid` on. A second call with the same zxid, as in a multi, replaces the first.
    void set(long zxid, @Nullable T value) {
        values.put(zxid, value);
    }

    /// The value after `zxid`.
    @Nullable
    T at(long zxid) {
        Map.Entry<Long, @Nullable T> version = values.floorEntry(zxid);
        return version == null ? null : version.getValue();
    }

    /// The value after `zxid`, or `absent` if it does not exist.
    T at(long zxid, T absent) {
        T value = at(zxid);
        return value == null ? absent : value;
    }
}
