package io.quorate.container;

import io.quorate.runtime.disk.ParkingTime;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.storage.log.LogFile;
import io.quorate.storage.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/// The variables, files and mounts of a container. A path in a `String` is as the container sees it.
final class Container {
    /// Runtimes give a volume that only the image asks for a random name.
    private static final Pattern ANONYMOUS = Pattern.compile(".*/[0-9a-f]{64}(/.*)?");

    private static final int MOUNT_SOURCE_FIELD = 3;
    private static final int MOUNT_POINT_FIELD = 4;

    private final Path root;
    private final Variables variables;
    private final List<Path> mounts = new ArrayList<>();
    private final List<Path> volumes = new ArrayList<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    Container(Path root, Map<String, String> environment) throws IOException {
        this.root = root;
        this.variables = new Variables(environment, null);
        Path table = file("/proc/self/mountinfo");
        if (Files.isReadable(table)) {
            for (String line : new String(Files.readAllBytes(table), StandardCharsets.UTF_8).split("\n", -1)) {
                String[] fields = line.split(" ", -1);
                if (fields.length > MOUNT_POINT_FIELD
                        && !fields[MOUNT_POINT_FIELD].matches("/|/(proc|sys|dev)(/.*)?")) {
                    mounts.add(Path.of(fields[MOUNT_POINT_FIELD].replace("\\040", " ")));
                    if (!ANONYMOUS.matcher(fields[MOUNT_SOURCE_FIELD]).matches()) {
                        volumes.add(mounts.getLast());
                    }
                }
            }
        }
    }

    /// Anonymous volumes are among them.
    List<Path> mounts() {
        return mounts;
    }

    Variables variables() {
        return variables;
    }

    Path file(String path) {
        return root.resolve(Path.of(path).toAbsolutePath().toString().substring(1));
    }

    boolean exists(String path) {
        return Files.exists(file(path));
    }

    /// Whether the user has mounted a volume at the directory or above it. Anonymous volumes do not count.
    boolean isOnVolume(String directory) {
        return volumes.stream().anyMatch(Path.of(directory)::startsWith);
    }

    /// Whether the user has mounted a volume at exactly this directory.
    boolean isVolume(String directory) {
        return volumes.contains(Path.of(directory));
    }

    /// One volume may be mounted at both paths.
    boolean isSame(String directory, String other) throws IOException {
        return file(directory).equals(file(other))
                || (exists(directory) && exists(other) && Files.isSameFile(file(directory), file(other)));
    }

    /// Where a server keeps its files in `dataDir` or `dataLogDir`.
    static String versioned(String directory) {
        return Path.of(directory, DataDirectory.VERSION_DIRECTORY).toString();
    }

    boolean hasSnapshots(String directory) {
        return has(directory, SnapshotFile.PREFIX);
    }

    boolean hasLogs(String directory) {
        return has(directory, LogFile.PREFIX);
    }

    /// Whether ZooKeeper has continued from the snapshots after Quorate had parked its logs.
    boolean hasRunZooKeeper(String directory) throws IOException {
        return new ParkingTime(file(versioned(directory))).hasServerRunSince();
    }

    boolean hasHistory(String directory) {
        return hasSnapshots(directory) || hasLogs(directory);
    }

    private boolean has(String directory, String prefix) {
        return names(versioned(directory)).stream().anyMatch(name -> name.startsWith(prefix));
    }

    /// Empty if the directory is missing or cannot be read.
    List<String> names(String directory) {
        String[] names = file(directory).toFile().list();
        return names == null ? List.of() : List.of(names);
    }

    void warn(String sentence) {
        warnings.add(sentence);
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }
}
