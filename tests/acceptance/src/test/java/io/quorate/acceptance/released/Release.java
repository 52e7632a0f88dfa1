package io.quorate.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Variants;
import io.quorate.harness.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The recorded files of one release.
record Release(Path folder) {
    static final Path FOLDERS = Archive.CHECKOUT.resolve("tests/acceptance/src/released");

    private static final String PROGRAM = "program.jar";
    private static final String CONFLICTS = "conflicts.txt";

    /// The requests and commands for this build.
    static final Queries QUERIES = new Queries(FOLDERS.resolve("program"), Queries.TODAY);

    static List<Release> all() {
        try (Stream<Path> folders = Files.list(FOLDERS)) {
            return folders.filter(folder -> Files.exists(folder.resolve(PROGRAM)))
                    .map(Release::new)
                    .sorted(Comparator.comparing(Release::toString, Queries::compare))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot look into " + FOLDERS, e);
        }
    }

    /// For tests that start a process per release. The long profile adds those in between.
    static List<Release> oldestAndNewest() {
        List<Release> all = all();
        return Variants.of(List.of(all.getFirst(), all.getLast()), all.subList(1, all.size() - 1));
    }

    Path file(String name) {
        return folder.resolve(name);
    }

    String text(String name) throws IOException {
        return Files.readString(file(name));
    }

    /// Asserts that `found` equals a recorded file. Writes it to `directory` for comparison.
    void expect(String name, String found, Path directory) throws IOException {
        assertThat(Files.writeString(directory.resolve(name), found)).hasSameTextualContentAs(file(name));
    }

    /// Unpacks a recorded archive.
    Path unpack(String archive, Path directory) throws IOException {
        Archive.extract(file(archive), directory);
        return directory;
    }

    /// A class of the program that was compiled for that release, with today's jars.
    Command program(String main, String... arguments) {
        return java(":" + file(PROGRAM), "program." + main, arguments);
    }

    /// A main class of this build.
    static Command today(String main, String... arguments) {
        return java("", main, arguments);
    }

    /// The rehearsal's cache halves the time of a start. It holds only for the class path of the scripts.
    private static Command java(String moreJars, String main, String... arguments) {
        var words = new ArrayList<>(List.of("bash", "-c", """
                . "$1/bin/java.sh"
                exec "$0" $SERVER_JVMFLAGS -Xmx192m --enable-native-access=ALL-UNNAMED -Xlog:aot=off \\
                  "-XX:AOTCache=$1/lib/quorate.aot" -cp "$(class_path "$1/lib")$2" "${@:3}"
                """, Archive.JAVA));
        words.addAll(List.of(Archive.unpackedOnce().toString(), moreJars, main));
        words.addAll(List.of(arguments));
        return Flavor.withTestJvmFlags(Command.of(words));
    }

    List<String> lines(String name) throws IOException {
        return text(name).lines().toList();
    }

    /// The lines of `server.txt` for a server of this role.
    List<String> reportedNames(String mode) throws IOException {
        String letter = mode.substring(0, 1).toUpperCase(Locale.ROOT);
        return lines("server.txt").stream()
                .map(line -> line.split(" ", 2))
                .filter(line -> line[0].contains(letter))
                .map(line -> line[1])
                .toList();
    }

    /// The lines of `conflicts.txt`: recorded lines that a later release contradicts.
    List<String> conflicts() throws IOException {
        return !Files.exists(file(CONFLICTS))
                ? List.of()
                : lines(CONFLICTS).stream()
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .toList();
    }

    /// Expects that today's listing has every recorded line, except conflicts.
    void expectKept(List<String> recorded, Collection<String> today) throws IOException {
        assertThat(recorded).isNotEmpty();
        expectOnlyConflicts(JsonFields.missing(recorded, today));
    }

    void expectOnlyConflicts(List<String> breaks) throws IOException {
        List<String> conflicts = conflicts();
        assertThat(breaks.stream().filter(line -> !conflicts.contains(line)))
                .as("what %s had and this build has not", this)
                .isEmpty();
    }

    /// The commands that begin with a word, `quorate` or `shell`.
    List<Options> options(String first) throws IOException {
        return text("commands.txt")
                .lines()
                .filter(line -> line.startsWith(first + " "))
                .map(Options::of)
                .toList();
    }

    @Override
    public String toString() {
        return folder.getFileName().toString();
    }
}
