package io.quorate.installation;

import io.quorate.client.ServerAddress;
import io.quorate.probe.Probe;
import io.quorate.probe.RunningServer;
import io.quorate.runtime.configuration.ServerConfig;
import io.quorate.storage.ForeignFiles;
import io.quorate.storage.directory.DataDirectory;
import io.quorate.survey.Part;
import io.quorate.survey.Surveyor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Finds the server that runs on a directory. Quorate's servers hold a lock; Apache's are found by their pid
/// file, open files, or the configuration on their command line.
public final class ServerProcessFinder {
    private ServerProcessFinder() {}

    /// Describes the server, as part of a sentence; empty if none was found.
    public static Optional<String> of(ConfiguredServer configured) {
        if (configured.folders().stream().anyMatch(folder -> isLocked(folder.resolve(DataDirectory.LOCK)))) {
            return Optional.of("a server of Quorate");
        }
        return process(configured).map(process -> "process " + process.pid()).or(() -> byPort(configured));
    }

    /// The process of the server, if it was found.
    public static Optional<ProcessHandle> process(ConfiguredServer configured) {
        Path data = configured.data();
        Optional<ProcessHandle> named = data == null
                ? Optional.empty()
                : ofPidFile(data.resolve("zookeeper_server.pid")).filter(ServerProcessFinder::isServer);
        return named.or(() ->
                byOpenFiles(configured).or(() -> byCommandLine(configured)).filter(ProcessHandle::isAlive));
    }

    /// Tries the lock and releases it at once, but a server that starts at this moment would fail.
    private static boolean isLocked(Path lock) {
        Path second = lock.resolveSibling(lock.getFileName() + ForeignFiles.SECOND_LOCK_SUFFIX);
        if (Files.exists(second) && isLocked(second)) {
            return true;
        }
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.WRITE);
                FileLock taken = channel.tryLock()) {
            return taken == null;
        } catch (OverlappingFileLockException ignored) {
            return true;
        } catch (IOException ignored) {
            // It is missing, or this user cannot write it, and so cannot repair anything either.
            return false;
        }
    }

    /// The running process that `file` names. Another program may have this pid by now: the caller checks its command.
    public static Optional<ProcessHandle> ofPidFile(Path file) {
        try {
            long pid = Long.parseLong(
                    Files.readString(file, StandardCharsets.ISO_8859_1).strip());
            return ProcessHandle.of(pid).filter(ProcessHandle::isAlive);
        } catch (IOException | NumberFormatException ignored) {
            return Optional.empty();
        }
    }

    private static boolean isServer(ProcessHandle process) {
        List<String> arguments = arguments(process);
        return arguments.isEmpty() || arguments.stream().anyMatch(ServerProcessFinder::namesMainClass);
    }

    static boolean namesMainClass(String argument) {
        return argument.contains("QuorumPeerMain") || argument.contains("ServerMain");
    }

    /// Empty if they are unknown. `ProcessHandle` cuts long command lines, and class paths are long.
    public static List<String> arguments(ProcessHandle process) {
        return Stream.of(commandLine(process).split("\0", -1))
                .filter(argument -> !argument.isEmpty())
                .toList();
    }

    /// Each command asks this about all processes, before the JVM has compiled anything. So it splits few lines.
    static boolean hasArguments(ProcessHandle process, List<String> wanted) {
        String line = commandLine(process);
        for (String argument : wanted) {
            if (!line.contains(argument)) {
                return false;
            }
        }
        return arguments(process).containsAll(wanted);
    }

    /// With a zero between the arguments.
    private static String commandLine(ProcessHandle process) {
        try (InputStream in = new FileInputStream("/proc/" + process.pid() + "/cmdline")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException ignored) {
            // The process has ended, or this system has no /proc.
            return String.join("\0", process.info().arguments().map(List::of).orElse(List.of()));
        }
    }

    private static Optional<ProcessHandle> byOpenFiles(ConfiguredServer configured) {
        List<Path> folders = configured.folders().stream()
                .map(folder -> folder.toAbsolutePath().normalize())
                .toList();
        long self = ProcessHandle.current().pid();
        return ProcessHandle.allProcesses()
                .filter(process -> process.pid() != self && hasOpen(process.pid(), folders) && mayEmbedServer(process))
                .min(Comparator.comparing(process -> !isServer(process)));
    }

    /// A program such as `tail` or `rsync` can have the files open too.
    private static boolean mayEmbedServer(ProcessHandle process) {
        return process.info().command().map(command -> command.contains("java")).orElse(true);
    }

    private static boolean hasOpen(long pid, List<Path> folders) {
        try (Stream<Path> links = Files.list(Path.of("/proc", Long.toString(pid), "fd"))) {
            return links.anyMatch(link -> {
                try {
                    Path target = Files.readSymbolicLink(link);
                    return folders.stream().anyMatch(target::startsWith);
                } catch (IOException ignored) {
                    return false;
                }
            });
        } catch (IOException | UncheckedIOException ignored) {
            // It belongs to another user, or ends at this moment.
            return false;
        }
    }

    private static Optional<ProcessHandle> byCommandLine(ConfiguredServer configured) {
        if (configured.file() == null) {
            return Optional.empty();
        }
        Path file = configured.file().toAbsolutePath().normalize();
        return ProcessHandle.allProcesses()
                .filter(process -> isServerWith(file, process))
                .findFirst();
    }

    private static boolean isServerWith(Path file, ProcessHandle process) {
        List<String> arguments = arguments(process);
        try {
            return arguments.stream().anyMatch(ServerProcessFinder::namesMainClass)
                    && file.equals(resolve(process.pid(), arguments.getLast()));
        } catch (IOException | InvalidPathException ignored) {
            return false;
        }
    }

    /// A path as that process reads it.
    public static Path resolve(long pid, String path) throws IOException {
        Path argument = Path.of(path);
        Path cwd = Path.of("/proc", Long.toString(pid), "cwd");
        return (argument.isAbsolute() ? argument : Files.readSymbolicLink(cwd).resolve(argument)).normalize();
    }

    /// Finds a server of another user, or one that uses another path for the directory.
    private static Optional<String> byPort(ConfiguredServer configured) {
        Path data = configured.data();
        ServerConfig config = configured.config();
        if (config == null || data == null) {
            return Optional.empty();
        }
        return LocalConfigs.clientAddresses(config).stream().findFirst().flatMap(address -> byPort(address, data));
    }

    private static Optional<String> byPort(ServerAddress address, Path data) {
        RunningServer server = new Surveyor(Probe.PLAIN).ask(address, Part.CONFIGURATION);
        if (!server.isRunning()) {
            return Optional.empty();
        }
        Optional<String> directory = server.setting("dataDir");
        boolean another = directory.isPresent()
                && !Path.of(directory.get()).startsWith(data.toAbsolutePath().normalize());
        return another ? Optional.empty() : Optional.of("a server that answers at port " + address.port());
    }

    /// The zoo.cfg of each server process that this user can see, with a process that uses it.
    public static SortedMap<Path, ProcessHandle> configFiles() {
        return configFiles(ProcessHandle.allProcesses());
    }

    static SortedMap<Path, ProcessHandle> configFiles(Stream<ProcessHandle> processes) {
        SortedMap<Path, ProcessHandle> files = new TreeMap<>();
        processes.forEach(process -> {
            List<String> arguments = arguments(process);
            if (arguments.size() >= 2 && namesMainClass(arguments.get(arguments.size() - 2))) {
                try {
                    Path file = resolve(process.pid(), arguments.getLast());
                    if (Files.isRegularFile(file)) {
                        files.put(file.toRealPath(), process);
                    }
                } catch (IOException | InvalidPathException ignored) {
                    // The process has ended, or belongs to another user.
                }
            }
        });
        return files;
    }
}
