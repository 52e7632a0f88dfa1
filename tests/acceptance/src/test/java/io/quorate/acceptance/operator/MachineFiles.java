package io.quorate.acceptance.operator;

import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.harness.Eventually;
import io.quorate.simulation.operator.Site;
import io.quorate.storage.directory.LogLocation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The configuration and the data of one server.
final class MachineFiles {
    private static final Pattern PORT = Pattern.compile("(?<=:)\\d+");

    private final Member member;
    private final List<Path> directories;
    private final List<String> settings;

    MachineFiles(Member member, boolean hasDataLogDir) throws IOException {
        this.member = member;
        Path data = member.dataDirectory();
        directories =
                hasDataLogDir ? List.of(data, Files.createDirectories(data.resolveSibling("txns"))) : List.of(data);
        member.setDirectories(data, directories.getLast());
        settings = Files.readAllLines(member.config()).stream()
                .filter(line -> !line.startsWith("server."))
                .toList();
    }

    /// @param servers the `server.N` lines; empty for a standalone server
    void configure(List<String> servers, boolean reconfigurable) {
        var lines = new ArrayList<>(settings);
        if (!servers.isEmpty()) {
            lines.addAll(List.of("standaloneEnabled=false", "reconfigEnabled=" + reconfigurable));
            lines.addAll(servers);
        }
        try {
            configFiles().forEach(Testbed::remove);
            Files.write(member.config(), lines);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Changes the ports of all `server.N` lines, also in dynamic files.
    void replacePorts(UnaryOperator<String> replacement) {
        try {
            for (Path file : configFiles()) {
                Files.write(
                        file,
                        Files.readAllLines(file).stream()
                                .map(line -> line.startsWith("server.")
                                        ? PORT.matcher(line).replaceAll(port -> replacement.apply(port.group()))
                                        : line)
                                .toList());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private List<Path> configFiles() throws IOException {
        try (Stream<Path> files = Files.list(member.directory())) {
            return files.filter(file -> nameOf(file).startsWith("zoo.cfg")).toList();
        }
    }

    void empty() {
        for (Path directory : directories) {
            Testbed.remove(directory.resolve("version-2"));
            Testbed.remove(directory.resolve("initialize"));
        }
    }

    void delete(Predicate<String> names) {
        contents().keySet().stream()
                .filter(file -> names.test(nameOf(file)))
                .map(member.directory()::resolve)
                .forEach(Testbed::remove);
    }

    Set<Integer> writes(Predicate<String> names) {
        Set<Integer> writes = new TreeSet<>();
        contents().forEach((file, content) -> {
            if (names.test(nameOf(file))) {
                writes.addAll(Site.writesIn(content));
            }
        });
        return writes;
    }

    /// The files of `version-2` by relative path, with one character for each byte. They are read
    /// again if a running server has added, renamed or deleted one meanwhile.
    Map<Path, String> contents() {
        return Eventually.yields("the files of " + member + " can be read", () -> {
            try {
                List<Path> files = dataFiles();
                Map<Path, String> contents = new TreeMap<>();
                for (Path file : files) {
                    contents.put(
                            member.directory().relativize(file), Files.readString(file, StandardCharsets.ISO_8859_1));
                }
                return files.equals(dataFiles()) ? Optional.of(contents) : Optional.empty();
            } catch (NoSuchFileException | UncheckedIOException _) {
                return Optional.empty();
            }
        });
    }

    /// Whether these files name a separate `dataLogDir`, but include no txn log.
    static boolean lacksItsLog(Map<Path, String> contents) {
        List<String> names =
                contents.keySet().stream().map(MachineFiles::nameOf).toList();
        return names.contains(LogLocation.NAME) && names.stream().noneMatch(name -> name.startsWith("log."));
    }

    void write(Map<Path, String> contents) {
        try {
            for (Map.Entry<Path, String> entry : contents.entrySet()) {
                Path file = member.directory().resolve(entry.getKey());
                Files.createDirectories(Objects.requireNonNull(file.getParent()));
                Files.writeString(file, entry.getValue(), StandardCharsets.ISO_8859_1);
            }
            for (Path directory : directories) {
                Files.createDirectories(directory.resolve("version-2"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Without the lock file: reading it would release the lock of an embedded server.
    private List<Path> dataFiles() throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path directory : directories) {
            try (Stream<Path> tree = Files.walk(directory)) {
                tree.filter(file -> file.startsWith(directory.resolve("version-2")))
                        .filter(file -> !Files.isDirectory(file) && !file.endsWith("quorate.lock"))
                        .sorted()
                        .forEach(files::add);
            }
        }
        return files;
    }

    private static String nameOf(Path file) {
        return String.valueOf(file.getFileName());
    }
}
