package io.quorate.recipe;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Values in the order of their names. Changes are collected, and merged into a new list by copying ranges of an
/// array. Walking a tree of 2,000 values for each list took 36 % of a client's CPU time.
final class SortedChildren<T> {
    /// Null stands for a removal.
    private final SortedMap<String, @Nullable T> changes = new TreeMap<>();

    private List<String> names = List.of();
    private List<T> values = List.of();

    void put(String name, @Nullable T value) {
        changes.put(name, value);
    }

    void remove(String name) {
        changes.put(name, null);
    }

    void retainAll(Set<String> kept) {
        changes.keySet().retainAll(kept);
        for (String name : names) {
            if (!kept.contains(name)) {
                remove(name);
            }
        }
    }

    void clear() {
        changes.clear();
        names = List.of();
        values = List.of();
    }

    /// An immutable list, which is the same object as long as no value has changed.
    List<T> values() {
        changes.entrySet().removeIf(change -> Objects.equals(change.getValue(), merged(change.getKey())));
        if (!changes.isEmpty()) {
            merge();
            changes.clear();
        }
        return values;
    }

    private @Nullable T merged(String name) {
        int index = Collections.binarySearch(names, name);
        return index < 0 ? null : values.get(index);
    }

    private void merge() {
        List<String> newNames = new ArrayList<>(names.size() + changes.size());
        List<T> newValues = new ArrayList<>(names.size() + changes.size());
        int copied = 0;
        for (var change : changes.entrySet()) {
            int found = Collections.binarySearch(names, change.getKey());
            int index = found < 0 ? -found - 1 : found;
            newNames.addAll(names.subList(copied, index));
            newValues.addAll(values.subList(copied, index));
            copied = found < 0 ? index : index + 1;
            T value = change.getValue();
            if (value != null) {
                newNames.add(change.getKey());
                newValues.add(value);
            }
        }
        newNames.addAll(names.subList(copied, names.size()));
        newValues.addAll(values.subList(copied, values.size()));
        names = newNames;
        values = Collections.unmodifiableList(newValues);
    }
}
