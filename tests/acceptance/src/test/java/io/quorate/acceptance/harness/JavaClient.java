package io.quorate.acceptance.harness;

import io.quorate.acceptance.program.Program;
import io.quorate.harness.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// One release of ZooKeeper's Java client. The program in package {@code io.quorate.acceptance.program} is compiled
/// and run with only that release's jars.
///
/// @param version its jars are in `target/java-clients`, where the build puts them
public record JavaClient(String version) {
    private static final Path JARS = Archive.TARGET.resolve("java-clients").toAbsolutePath();
    private static final Path CLASSES = Archive.TARGET.resolve("test-classes").toAbsolutePath();

    /// Compiles the program and returns the command that runs it.
    ///
    /// @param steps the step classes that this release supports
    public Command program(String connectString, List<String> steps) {
        Path compiled = JARS.resolve(version).resolve("program");
        String jars = jars();
        compile(steps, jars, compiled);
        boolean resolvesTheTextOfAddresses = version.startsWith("3.4.");
        var classPath = new ArrayList<>(List.of(compiled.toString(), jars));
        if (resolvesTheTextOfAddresses) {
            classPath.add(CLASSES.toString());
            classPath.add(CLASSES.resolve("old-client").toString());
        }
        var words = new ArrayList<>(List.of(Archive.JAVA));
        words.addAll(Flavor.JVM_FLAGS);
        words.addAll(List.of(
                "-Xmx128m",
                "-cp",
                String.join(":", classPath),
                Program.class.getName(),
                // A numeric address would bypass the resolver that the 3.4 client needs.
                resolvesTheTextOfAddresses ? connectString.replace("127.0.0.1", "localhost") : connectString));
        words.addAll(steps);
        return Command.of(words);
    }

    private String jars() {
        return jars(List.of(version, "slf4j"));
    }

    /// A class path of all jars in some of the directories below `target/java-clients`.
    static String jars(List<String> directories) {
        return directories.stream().flatMap(JavaClient::jarsIn).collect(Collectors.joining(":"));
    }

    private static Stream<String> jarsIn(String directory) {
        try (Stream<Path> files = Files.list(JARS.resolve(directory))) {
            return files.map(Path::toString).filter(name -> name.endsWith(".jar")).toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "No jars in " + JARS.resolve(directory) + ": Maven puts them there in 'process-test-resources'.",
                    e);
        }
    }

    /// Compiles only the named steps and their dependencies, as steps for newer clients would not compile.
    private static void compile(List<String> steps, String jars, Path into) {
        String nullness = NullMarked.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();
        var arguments = new ArrayList<>(List.of(
                "-d", into.toString(), "-cp", jars + ":" + nullness, "-sourcepath", Archive.SOURCES.toString()));
        Path directory = Archive.SOURCES.resolve(Program.class.getPackageName().replace('.', '/'));
        Stream.concat(Stream.of(Program.class.getSimpleName()), steps.stream())
                .forEach(name -> arguments.add(directory.resolve(name + ".java").toString()));
        Javac.compile(arguments.toArray());
    }
}
