package io.quorate.storage.inspection;

import io.quorate.storage.Disk;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A copy-on-write view of another disk: all changes stay in memory, so recovery can be tried without modifying
/// any file. It takes no locks, so no server may be using the directories.
///
/// Recovery writes little: an initial snapshot, the epochs, and the end of the log.
public final class OverlayDisk implements Disk {
    /// A modified file: the first `kept` bytes of `base`, then `added`, then the rest of `base`, up to `size`.
    private record FileVersion(@Nullable Path base, long kept, byte[] added, long size) {}

    private final Disk real;
    private final Map<Path, FileVersion> versions = new HashMap<>();
    private final Set<Path> deleted = new HashSet<>();
    private final Set<Path> created = new HashSet<>();

    public OverlayDisk(Disk real) {
        this.real = real;
    }

    @Override
    public boolean exists(Path path) throws IOException {
        return versions.containsKey(path) || created.contains(path) || (!deleted.contains(path) && real.exists(path));
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        TreeSet<String> names = new TreeSet<>(real.exists(directory) ? real.list(directory) : List.of());
        names.removeIf(name -> deleted.contains(directory.resolve(name)));
        for (Path path : versions.keySet()) {
            if (directory.equals(path.getParent())) {
                names.add(String.valueOf(path.getFileName()));
            }
        }
        return List.copyOf(names);
    }

    @Override
    public void createDirectories(Path directory) {
        created.add(directory);
    }

    @Override
    public long size(Path file) throws IOException {
        return version(file).size();
    }

    @Override
    public long inode(Path file) throws IOException {
        return versions.containsKey(file) ? 0 : real.inode(file);
    }

    @Override
    public boolean isPlacedAfter(Path file, Path reference) throws IOException {
        return !versions.containsKey(reference) && (versions.containsKey(file) || real.isPlacedAfter(file, reference));
    }

    private FileVersion version(Path file) throws IOException {
        FileVersion version = versions.get(file);
        if (version != null) {
            return version;
        }
        if (!exists(file)) {
            throw new NoSuchFileException(file.toString());
        }
        return new FileVersion(file, Long.MAX_VALUE, new byte[0], real.size(file));
    }

    @Override
    public InputStream read(Path file, long offset) throws IOException {
        FileVersion version = version(file);
        Path base = version.base();
        if (base == null) {
            byte[] all = version.added();
            int from = (int) Math.min(offset, all.length);
            return new ByteArrayInputStream(all, from, all.length - from);
        }
        if (version.kept() >= version.size()) {
            return new LimitedInputStream(real.read(base, offset), version.size() - offset);
        }
        InputStream before = new LimitedInputStream(real.read(base, 0), version.kept());
        InputStream between = new ByteArrayInputStream(version.added());
        long end = version.kept() + version.added().length;
        InputStream after = new LimitedInputStream(real.read(base, end), version.size() - end);
        InputStream whole = new SequenceInputStream(Collections.enumeration(List.of(before, between, after)));
        whole.skipNBytes(offset);
        return whole;
    }

    @Override
    public Output create(Path file) {
        deleted.remove(file);
        versions.put(file, new FileVersion(null, 0, new byte[0], 0));
        return new OverlayOutput(file, null, 0, 0);
    }

    @Override
    public Output open(Path file, long offset) throws IOException {
        FileVersion version = version(file);
        if (version.base() == null || version.kept() < version.size()) {
            throw new IOException(file + " is changed a second time, which a dry run does not support");
        }
        return new OverlayOutput(file, version.base(), offset, version.size());
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        FileVersion version = version(from);
        delete(from);
        deleted.remove(to);
        versions.put(to, version);
    }

    @Override
    public void delete(Path file) {
        versions.remove(file);
        deleted.add(file);
    }

    @Override
    public void syncDirectory(Path directory) {
        // Changes are never made durable.
    }

    @Override
    public Closeable lock(Path file) {
        return () -> {};
    }

    private final class OverlayOutput implements Output {
        private final Path file;
        private final @Nullable Path base;
        private final long from;
        private final ByteArrayOutputStream added = new ByteArrayOutputStream();
        private long size;

        OverlayOutput(Path file, @Nullable Path base, long from, long size) {
            this.file = file;
            this.base = base;
            this.from = from;
            this.size = size;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            added.write(bytes, offset, length);
            store();
        }

        @Override
        public void extendTo(long sizeBytes) {
            size = Math.max(size, sizeBytes);
            store();
        }

        @Override
        public void truncateTo(long sizeBytes) {
            size = sizeBytes;
            store();
        }

        private void store() {
            size = Math.max(size, from + added.size());
            versions.put(file, new FileVersion(base, from, added.toByteArray(), size));
        }

        @Override
        public void sync() {
            // Changes are never made durable.
        }

        @Override
        public void close() {
            // Each write has already been stored.
        }
    }

    /// The first bytes of a stream.
    private static final class LimitedInputStream extends InputStream {
        private final InputStream in;
        private long left;

        LimitedInputStream(InputStream in, long left) {
            this.in = in;
            this.left = left;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (left <= 0) {
                return -1;
            }
            int read = in.read(bytes, offset, (int) Math.min(length, left));
            left -= Math.max(0, read);
            return read;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
