package io.quorate.admin.words;

import io.quorate.model.SessionId;
import io.quorate.replica.Survey;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/// Groups data and child watches by session or by path, for `wchc` and `wchp`.
public final class WatchTable {
    private WatchTable() {}

    public static SortedMap<SessionId, SortedSet<String>> bySession(List<Survey.Watch> watches) {
        return grouped(watches, Survey.Watch::session, Survey.Watch::path);
    }

    public static SortedMap<String, SortedSet<SessionId>> byPath(List<Survey.Watch> watches) {
        return grouped(watches, Survey.Watch::path, Survey.Watch::session);
    }

    private static <K extends Comparable<K>, V extends Comparable<V>> SortedMap<K, SortedSet<V>> grouped(
            List<Survey.Watch> watches, Function<Survey.Watch, K> key, Function<Survey.Watch, V> value) {
        SortedMap<K, SortedSet<V>> groups = new TreeMap<>();
        watches.forEach(watch -> groups.computeIfAbsent(key.apply(watch), ignored -> new TreeSet<>())
                .add(value.apply(watch)));
        return groups;
    }

    static String text(SortedMap<?, ? extends SortedSet<?>> groups) {
        StringBuilder text = new StringBuilder();
        groups.forEach((key, values) -> {
            text.append(key).append('\n');
            values.forEach(value -> text.append('\t').append(value).append('\n'));
        });
        return text.append('\n').toString();
    }
}
