package io.quorate.acceptance.image;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.harness.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A container without an engine or a built image: the archive and the JDK of the tests in Linux namespaces, with the
/// settings of the Dockerfile.
final class LocalContainer implements Container {
    private static final List<String> NAMESPACES = List.of("--mount", "--pid", "--net", "--uts");

    private final SetUp setUp;
    private final Path directory;
    private final String dockerfile;
    private final Process process;

    static boolean isPermitted() {
        return Command.of("sh", "-c", "unshare --mount --net true")
                        .in(Archive.TARGET)
                        .run()
                        .exitCode()
                == 0;
    }

    LocalContainer(SetUp setUp, Path directory) throws IOException {
        this.setUp = setUp;
        this.directory = directory;
        dockerfile = Files.readString(Archive.unpackedOnce().resolve("packaging/Dockerfile"))
                .replace("\\\n", "")
                .replace("$START_AS", "0")
                .replace("$PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
        if (setUp.row().has("before")) {
            String _ = run("rw", as("", Container.bash(setUp.text("before"))))
                    .run()
                    .succeeded();
        }
        List<String> command =
                new ArrayList<>(setUp.row().has("entrypoint") ? setUp.list("entrypoint") : words("ENTRYPOINT"));
        command.addAll(setUp.list("args"));
        process = run(setUp.row().has("readOnly") ? "ro" : "rw", as(setUp.text("user"), command))
                .startWithLog(directory.resolve("container.log"));
    }

    private List<String> words(String instruction) {
        return dockerfile
                .lines()
                .filter(line -> line.startsWith(instruction + " "))
                .flatMap(line -> Stream.of(line.split("[\\s\\[\\]\"]+")).skip(1))
                .toList();
    }

    private List<String> as(String user, List<String> command) {
        List<String> all =
                new ArrayList<>(List.of("env", "-i", "--chdir", words("WORKDIR").getFirst(), "HOME=/"));
        all.addAll(words("ENV"));
        setUp.variables().forEach((name, value) -> all.add(name + "=" + value));
        // The flags include the marker by which a server ends with the tests, even if those are killed.
        for (String name : List.of("SERVER_JVMFLAGS", "CLIENT_JVMFLAGS")) {
            all.add(name + "=" + String.join(" ", Flavor.BRIEF_JVM_FLAGS) + " "
                    + setUp.variables().getOrDefault(name, ""));
        }
        if (!user.isEmpty()) {
            all.addAll(List.of("setpriv", "--reuid=" + user, "--regid=0", "--clear-groups"));
        }
        all.addAll(command);
        return all;
    }

    private Command run(String access, List<String> command) {
        List<String> all = new ArrayList<>(List.of("unshare", "--kill-child"));
        all.addAll(NAMESPACES);
        all.addAll(List.of(
                ImageTest.FILES.resolve("run-container").toString(),
                Archive.unpackedOnce().toAbsolutePath().toString(),
                System.getProperty("java.home"),
                String.join(" ", words("VOLUME")),
                String.join(" ", setUp.list("volumes")),
                access));
        all.addAll(command);
        return Command.of(all).in(directory);
    }

    @Override
    public Command.Outcome exec(String script) {
        long first = process.children().findFirst().orElseThrow().pid();
        List<String> all = new ArrayList<>(List.of("nsenter", "--target=" + first));
        all.addAll(NAMESPACES);
        all.addAll(as(setUp.text("user"), Container.bash(script)));
        return Command.of(all).in(directory).run();
    }

    @Override
    public String log() throws IOException {
        return Files.readString(directory.resolve("container.log"));
    }

    @Override
    public Optional<Integer> exitCode() {
        return process.isAlive() ? Optional.empty() : Optional.of(process.exitValue());
    }

    @Override
    public void close() {
        // The kernel forgets --kill-child when the child changes its user.
        process.children().forEach(ProcessHandle::destroyForcibly);
        var _ = process.onExit().join();
    }
}
