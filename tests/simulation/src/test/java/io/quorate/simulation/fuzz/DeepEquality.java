package io.quorate.simulation.fuzz;

import io.quorate.protocol.client.Request;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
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
        if (!Objects.equals(comparable(once), comparable(again))) {
            throw new AssertionError("read " + once + ", wrote it, and then read " + again);
        }
    }

    /// A form of the value whose `equals` compares all content.
    private static @Nullable Object comparable(@Nullable Object value) {
        return switch (value) {
            case byte[] bytes -> ByteBuffer.wrap(bytes);
            // A malformed request keeps only its opcode.
            case Request.Malformed malformed -> List.of(Request.Malformed.class, malformed.op());
            case Record members -> List.of(members.getClass(), components(members));
            case List<?> list -> elements(list);
            // Also compares the order of the entries, which is their order on the wire.
            case Map<?, ?> map -> List.of(Map.class, elements(map.keySet()), elements(map.values()));
            case null, default -> value;
        };
    }

    private static List<?> elements(Collection<?> values) {
        return values.stream().map(DeepEquality::comparable).toList();
    }

    private static List<?> components(Record members) {
        return ACCESSORS.computeIfAbsent(members.getClass(), DeepEquality::accessors).stream()
                .map(accessor -> comparable(value(accessor, members)))
                .toList();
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
