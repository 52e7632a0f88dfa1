package io.quorate.simulation.world;

import io.quorate.model.ServerId;
import io.quorate.simulation.report.Guarantee;
import io.quorate.storage.memory.FaultyDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// A copy of the files in a server's data directories that are not empty.
public final class DataFiles {
    private static final String LOG = "log.";
    private static final String SNAPSHOT = "snapshot.";

    private final Map<Path, byte[]> contents = new TreeMap<>();

    public DataFiles(FaultyDisk disk) {
        // Reading the copy triggers none of the disk's faults.
        FaultyDisk copy = disk.copy();
        for (Path top : List.of(Machine.DATA, Machine.LOGS)) {
            Path directory = top.resolve("version-2");
            try {
                for (String name : copy.exists(directory) ? copy.list(directory) : List.<String>of()) {
                    if (copy.size(directory.resolve(name)) > 0) {
                        contents.put(directory.resolve(name), copy.contentOf(directory.resolve(name)));
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    public Map<Path, byte[]> contents() {
        return Collections.unmodifiableMap(contents);
    }

    /// All files but the older snapshots and logs, and those that a server has kept for the operator. Most files are of
    /// these kinds, and no start reads them.
    List<Path> inUse() {
        List<Path> files = new ArrayList<>(newest(SNAPSHOT, 2));
        files.addAll(newest(LOG, 3));
        contents.keySet().stream()
                .filter(file -> !name(file).contains(LOG) && !name(file).contains(SNAPSHOT))
                .filter(file -> !name(file).contains("-"))
                .forEach(files::add);
        return files;
    }

    /// The recent snapshots and logs to which the server no longer writes.
    List<Path> closed() {
        List<Path> files = new ArrayList<>(newest(SNAPSHOT, 2));
        newest(LOG, 3).stream().skip(1).forEach(files::add);
        return files;
    }

    static boolean isLog(Path file) {
        return name(file).startsWith(LOG);
    }

    private List<Path> newest(String prefix, int count) {
        Comparator<Path> byZxid =
                Comparator.comparingLong(file -> Long.parseLong(name(file).substring(prefix.length()), 16));
        return contents.keySet().stream()
                .filter(file -> name(file).startsWith(prefix))
                .sorted(byZxid.reversed())
                .limit(count)
                .toList();
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }

    /// Undoes any later change of a file.
    void restore(FaultyDisk disk, Path file) {
        disk.put(file, contents.getOrDefault(file, new byte[0]));
    }

    void restoreAll(FaultyDisk disk) {
        contents.forEach(disk::put);
    }

    /// The files as a power failure may leave them, without those that it would bring back after a purge.
    static DataFiles durableOn(FaultyDisk disk, RandomGenerator random) {
        FaultyDisk copy = disk.copy();
        copy.crash(random, FaultyDisk.Unsynced.LOST);
        DataFiles durable = new DataFiles(copy);
        DataFiles visible = new DataFiles(disk);
        durable.contents.values().removeIf(content -> !visible.has(content));
        return durable;
    }

    private boolean has(byte[] content) {
        return contents.values().stream().anyMatch(other -> startsWith(other, content));
    }

    private static boolean startsWith(byte[] whole, byte[] start) {
        int length = Damage.usedBytes(start);
        return whole.length >= length && Arrays.equals(whole, 0, length, start, 0, length);
    }

    /// Each of these snapshots and logs must still exist, under any name.
    void checkKeptOn(FaultyDisk disk, ServerId server) {
        DataFiles now = new DataFiles(disk);
        contents.forEach((file, content) -> {
            boolean holdsHistory = isLog(file) || name(file).startsWith(SNAPSHOT);
            if (holdsHistory && !now.has(content)) {
                throw Guarantee.I_SET_ASIDE.violation(
                        "server %s has not kept %s, and has only %s", server, file, now.contents.keySet());
            }
        });
    }
}
