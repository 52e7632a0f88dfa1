package io.quorate.simulation.reference;

import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Compares messages by their whole content. A record's own `equals` compares arrays by identity.
public final class Content {
    private static final Map<Class<?>, List<RecordComponent>> COMPONENTS = new ConcurrentHashMap<>();

    private Content() {}

    /// @param relevant gets each record, at any depth, and returns what is compared in its place
    public static boolean equal(@Nullable Object one, @Nullable Object other, Function<Record, Object> relevant) {
        return Objects.equals(comparable(one, relevant), comparable(other, relevant));
    }

    /// A form of the value whose `equals` compares all content.
    private static @Nullable Object comparable(@Nullable Object value, Function<Record, Object> relevant) {
        Object compared = value instanceof Record message ? relevant.apply(message) : value;
        return switch (compared) {
            case byte[] bytes -> ByteBuffer.wrap(bytes);
            case Record message -> List.of(message.getClass(), elements(values(message), relevant));
            case List<?> list -> elements(list, relevant);
            // Also compares the order of the entries, which is their order on the wire.
            case Map<?, ?> map ->
                List.of(Map.class, elements(map.keySet(), relevant), elements(map.values(), relevant));
            case null, default -> compared;
        };
    }

    private static List<?> elements(Collection<?> values, Function<Record, Object> relevant) {
        return values.stream().map(value -> comparable(value, relevant)).toList();
    }

    /// The values of a record's components, in order.
    static List<?> values(Record message) {
        return COMPONENTS.computeIfAbsent(message.getClass(), type -> List.of(type.getRecordComponents())).stream()
                .map(part -> value(message, part))
                .toList();
    }

    static @Nullable Object value(Record message, RecordComponent part) {
        try {
            return part.getAccessor().invoke(message);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + part + " of a record", e);
        }
    }
}
