package io.quorate.storage.memory;

import io.quorate.storage.memory.FaultyDisk.Unsynced;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The entries of a directory: the current ones, the durable ones, and the unsynced changes between them.
final class StoredDirectory {
    private final TreeMap<String, StoredFile> names = new TreeMap<>();
    private final TreeMap<String, StoredFile> durable = new TreeMap<>();
    private final List<Change> unsynced = new ArrayList<>();

    /// Removes the entry `removed` and adds `added` for `file`. A rename is one change, so it is atomic in a crash.
    private record Change(
            @Nullable String removed,
            @Nullable String added,
            @Nullable StoredFile file) {
        void apply(Map<String, StoredFile> names) {
            if (removed != null) {
                names.remove(removed);
            }
            if (added != null && file != null) {
                names.put(added, file);
            }
        }
    }

    List<String> list() {
        return List.copyOf(names.keySet());
    }

    @Nullable
    StoredFile find(String name) {
        return names.get(name);
    }

    Collection<StoredFile> files() {
        return names.values();
    }

    Map<String, StoredFile> durable() {
        return durable;
    }

    void create(String name, StoredFile file) {
        change(new Change(null, name, file));
    }

    void delete(String name) {
        change(new Change(name, null, null));
    }

    void rename(String from, String to) {
        change(new Change(from, to, names.get(from)));
    }

    /// Adds a file durably, without a pending change.
    void put(String name, StoredFile file) {
        names.put(name, file);
        durable.put(name, file);
    }

    private void change(Change change) {
        change.apply(names);
        unsynced.add(change);
    }

    void sync() {
        unsynced.forEach(change -> change.apply(durable));
        unsynced.clear();
    }

    void crash(RandomGenerator random, Unsynced mode) {
        for (Change change : unsynced) {
            if (mode.keeps(random)) {
                change.apply(durable);
            }
        }
        unsynced.clear();
        names.clear();
        names.putAll(durable);
        names.values().forEach(file -> file.crash(random, mode));
    }

    StoredDirectory copy() {
        StoredDirectory copy = new StoredDirectory();
        IdentityHashMap<StoredFile, StoredFile> copies = new IdentityHashMap<>();
        names.forEach((name, file) -> copy.names.put(name, copies.computeIfAbsent(file, StoredFile::copy)));
        durable.forEach((name, file) -> copy.durable.put(name, copies.computeIfAbsent(file, StoredFile::copy)));
        for (Change change : unsynced) {
            StoredFile file = change.file;
            copy.unsynced.add(new Change(
                    change.removed,
                    change.added,
                    file == null ? null : copies.computeIfAbsent(file, StoredFile::copy)));
        }
        return copy;
    }
}
