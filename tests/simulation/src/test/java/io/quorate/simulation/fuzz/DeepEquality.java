package io.quorate.simulation.fuzz;

import io.quorate.protocol.client.Request;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Deep equality for messages. A record's own `equals` compares arrays by identity.
final class DeepEquality {
    private static final Map<Class<?>, List<Method>> ACCESSORS = new ConcurrentHashMap<>();

    private DeepEquality() {}

    /// @throws AssertionError if they differ
    static void check(@Nullable Object once, @Nullable Object again) {
        if (!same(once, again)) {
            throw new AssertionError("read " + once + ", wrote it, and then read " + again);
        }
    }

    static boolean same(@Nullable Object one, @Nullable Object other) {
        return switch (one) {
            case byte[] bytes -> other instanceof byte[] others && Arrays.equals(bytes, others);
            // A malformed request keeps only its opcode.
            case Request.Malformed malformed -> other instanceof Request.Malformed twin && malformed.op() == twin.op();
            case Record members -> sameRecords(members, other);
            case List<?> list -> other instanceof List<?> others && sameElements(list, others);
            case Map<?, ?> map -> other instanceof Map<?, ?> others && sameMaps(map, others);
            case null, default -> Objects.equals(one, other);
        };
    }

    /// Also compares the order of the entries, which is their order on the wire.
    private static boolean sameMaps(Map<?, ?> map, Map<?, ?> other) {
        return sameElements(map.keySet(), other.keySet()) && sameElements(map.values(), other.values());
    }

    private static boolean sameElements(Collection<?> one, Collection<?> other) {
        if (one.size() != other.size()) {
            return false;
        }
        Iterator<?> others = other.iterator();
        for (Object element : one) {
            if (!same(element, others.next())) {
                return false;
            }
        }
        return true;
    }

    private static boolean sameRecords(Record one, @Nullable Object other) {
        if (other == null || one.getClass() != other.getClass()) {
            return false;
        }
        for (Method accessor : ACCESSORS.computeIfAbsent(one.getClass(), DeepEquality::accessors)) {
            if (!same(value(accessor, one), value(accessor, other))) {
                return false;
            }
        }
        return true;
    }

    private static @Nullable Object value(Method accessor, Object of) {
        try {
            return accessor.invoke(of);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot read a record component", e);
        }
    }

    private static List<Method> accessors(Class<?> type) {
        return Arrays.stream(type.getRecordComponents())
                .map(RecordComponent::getAccessor)
                .toList();
    }
}
