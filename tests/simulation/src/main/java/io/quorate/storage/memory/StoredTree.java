package io.quorate.storage.memory;

import io.quorate.storage.memory.FaultyDisk.Unsynced;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// All directories and files. Directories are durable as soon as they exist.
final class StoredTree {
    private final TreeMap<Path, StoredDirectory> directories = new TreeMap<>();

    long bytesUsed() {
        return files().mapToLong(StoredFile::size).sum();
    }

    /// Whether `file` has a directory entry.
    boolean isLinked(StoredFile file) {
        return files().anyMatch(file::equals);
    }

    private Stream<StoredFile> files() {
        return directories.values().stream().flatMap(names -> names.files().stream());
    }

    boolean exists(Path path) {
        return isDirectory(path) || findFile(path) != null;
    }

    boolean isDirectory(Path path) {
        return directories.containsKey(path);
    }

    StoredDirectory directory(Path path) throws IOException {
        StoredDirectory names = directories.get(path);
        if (names == null) {
            throw findFile(path) == null
                    ? new NoSuchFileException(path.toString())
                    : new NotDirectoryException(path.toString());
        }
        return names;
    }

    StoredFile file(Path path) throws NoSuchFileException {
        StoredFile file = findFile(path);
        if (file == null) {
            throw new NoSuchFileException(path.toString());
        }
        return file;
    }

    private @Nullable StoredFile findFile(Path path) {
        Path directory = path.getParent();
        StoredDirectory names = directory == null ? null : directories.get(directory);
        return names == null ? null : names.find(name(path));
    }

    /// The directory that contains `file`. The file itself need not exist.
    StoredDirectory parentOf(Path file) throws NoSuchFileException {
        Path directory = file.getParent();
        StoredDirectory names = directory == null ? null : directories.get(directory);
        if (names == null) {
            throw new NoSuchFileException(file.toString());
        }
        return names;
    }

    /// The parent directory must exist.
    void createDirectory(Path directory) throws FileAlreadyExistsException {
        if (findFile(directory) != null) {
            throw new FileAlreadyExistsException(directory.toString());
        }
        directories.put(directory, new StoredDirectory());
    }

    /// Creates a file, or truncates an existing one.
    void createOrTruncate(Path path) throws NoSuchFileException {
        StoredFile file = findFile(path);
        if (file == null) {
            parentOf(path).create(name(path), new StoredFile());
        } else {
            file.resize(0);
        }
    }

    void rename(Path from, Path to) throws NoSuchFileException {
        file(from);
        parentOf(from).rename(name(from), name(to));
    }

    void delete(Path path) throws NoSuchFileException {
        file(path);
        parentOf(path).delete(name(path));
    }

    /// Creates missing directories.
    void put(Path path, byte[] content) {
        Path directory = path.getParent();
        if (directory == null) {
            throw new IllegalArgumentException(path + " is in no directory");
        }
        for (Path above = directory.getParent(); above != null; above = above.getParent()) {
            directories.putIfAbsent(above, new StoredDirectory());
        }
        StoredDirectory names = directories.computeIfAbsent(directory, _ -> new StoredDirectory());
        StoredFile stored = new StoredFile();
        stored.write(0, content, 0, content.length);
        stored.sync();
        names.put(name(path), stored);
    }

    @Nullable
    BitFlip flip(RandomGenerator random, Predicate<Path> filter) {
        List<Map.Entry<Path, StoredFile>> files = new ArrayList<>();
        directories.forEach((directory, names) -> names.durable().forEach((name, file) -> {
            if (file.durableSize() > 0 && filter.test(directory.resolve(name))) {
                files.add(Map.entry(directory.resolve(name), file));
            }
        }));
        if (files.isEmpty()) {
            return null;
        }
        Map.Entry<Path, StoredFile> chosen = files.get(random.nextInt(files.size()));
        int size = chosen.getValue().durableSize();
        BitFlip flip = new BitFlip(chosen.getKey(), random.nextInt(size), random.nextInt(Byte.SIZE), size);
        chosen.getValue().flip(flip.offset(), flip.bit());
        return flip;
    }

    void wipe() {
        directories.clear();
    }

    void crash(RandomGenerator random, Unsynced unsynced) {
        directories.values().forEach(names -> names.crash(random, unsynced));
    }

    StoredTree copy() {
        StoredTree copy = new StoredTree();
        directories.forEach((path, names) -> copy.directories.put(path, names.copy()));
        return copy;
    }

    private static String name(Path path) {
        return String.valueOf(path.getFileName());
    }
}
