package io.quorate.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.harness.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The recorded files of one release: its data, and for the last release also its lists and its program.
record Release(Path folder) {
    static final Path FOLDERS = Archive.CHECKOUT.resolve("tests/acceptance/src/released");

    private static final String PROGRAM = "program.jar";
    private static final String BREAKS = "breaks.txt";

    /// The requests and commands for this build.
    static final Queries QUERIES = new Queries(FOLDERS.resolve("program"));

    /// The oldest is the first.
    static List<Release> all() throws IOException {
        try (Stream<Path> folders = Files.list(FOLDERS)) {
            return folders.filter(folder -> Files.exists(folder.resolve("alone.tar.gz")))
                    .map(Release::new)
                    .sorted(Comparator.comparing(Release::numbers, Arrays::compare))
                    .toList();
        }
    }

    static Release last() throws IOException {
        return all().getLast();
    }

    private int[] numbers() {
        return Stream.of(toString().split("\\.", -1))
                .mapToInt(Integer::parseInt)
                .toArray();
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

    /// The recorded lines that this build breaks on purpose.
    List<String> breaks() throws IOException {
        return new Queries(folder).in(BREAKS);
    }

    /// Expects that today's listing has every recorded line, except those in `breaks.txt`.
    void expectKept(List<String> recorded, Collection<String> today) throws IOException {
        assertThat(recorded).isNotEmpty();
        expectIntended(JsonFields.missing(recorded, today));
    }

    void expectIntended(List<String> broken) throws IOException {
        List<String> intended = breaks();
        assertThat(broken.stream().filter(line -> !intended.contains(line)))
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
