package io.quorate.container;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.ConfigText;
import io.quorate.runtime.configuration.ServerConfig;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/// A directory that stands for the file system of a container, with the variables of the Dockerfile.
final class FakeContainer {
    private final Path root;
    private final Map<String, String> environment = new HashMap<>(Variables.IMAGE_DEFAULTS);
    private final Map<String, String> exports = new HashMap<>();
    private String messages = "";

    FakeContainer(Path root) throws IOException {
        this.root = root;
        write("/proc/self/mountinfo", "1 0 0:1 / / rw - overlay overlay rw\n");
        for (String directory : List.of("/data", "/datalog", "/conf")) {
            mount("/var/lib/docker/volumes/" + "5e".repeat(32) + "/_data", directory);
        }
    }

    /// @param variables each as `NAME=VALUE`
    FakeContainer set(String... variables) {
        for (String variable : variables) {
            String[] parts = variable.split("=", 2);
            environment.put(parts[0], parts[1]);
        }
        return this;
    }

    /// The anonymous volumes whose age tells whether the container replaces one of Confluent's image.
    FakeContainer confluentVolumes(String birthTimes) throws IOException {
        for (String directory : List.of("/var/lib/zookeeper", "/bitnami", ConfluentVolumes.SECRETS)) {
            mount("/var/lib/docker/volumes/" + "5e".repeat(32) + "/_data", directory);
        }
        return set(ConfluentVolumes.BIRTH_TIMES + "=" + birthTimes.replace(' ', '\n'));
    }

    FakeContainer volumes(String... directories) throws IOException {
        for (String directory : directories) {
            mount("/var/lib/docker/volumes/named/_data", directory);
        }
        return this;
    }

    private void mount(String source, String directory) throws IOException {
        Files.createDirectories(file(directory));
        String line = "2 1 8:1 " + source + " " + directory + " rw - ext4 /dev/sda1 rw\n";
        Files.writeString(file("/proc/self/mountinfo"), line, StandardOpenOption.APPEND);
    }

    /// Creates empty files in `version-2` of a data directory, or only that directory.
    FakeContainer data(String directory, String... names) throws IOException {
        Files.createDirectories(file(directory + "/version-2"));
        for (String name : names) {
            write(directory + "/version-2/" + name, "");
        }
        return this;
    }

    FakeContainer write(String path, String text) throws IOException {
        Files.createDirectories(file(path).getParent());
        Files.writeString(file(path), text);
        return this;
    }

    Path file(String path) {
        return root.resolve(path.substring(1));
    }

    private record Result(int code, List<String> lines) {}

    private Result run(String... arguments) throws InterruptedException {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        int code = ContainerMain.run(
                List.of(arguments),
                root,
                environment,
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8));
        messages = err.toString(UTF_8);
        return new Result(code, out.toString(UTF_8).lines().toList());
    }

    List<String> succeeds(String... arguments) throws InterruptedException {
        Result result = run(arguments);
        assertThat(result.code()).as(messages).isZero();
        return result.lines();
    }

    /// The dialect that the default entry point chooses.
    String dialect() throws InterruptedException {
        return succeeds("owner", "any").getFirst();
    }

    /// Prepares a start, and returns the entries of the configuration.
    Map<String, String> start(String dialect, String... config) throws Exception {
        exports.clear();
        for (String line :
                config.length == 0 ? succeeds("prepare", dialect) : succeeds("prepare", dialect, config[0])) {
            String[] parts = line.split("=", 2);
            exports.put(parts[0], parts[1]);
        }
        return ConfigText.read(file(exports.getOrDefault("QUORATE_CONFIG", "/none")))
                .entries();
    }

    /// The same, as the server with this id reads it.
    ServerConfig startAs(int id, String dialect) throws Exception {
        return ConfigReader.of(new ServerId(id), start(dialect), new Properties());
    }

    /// Returns the only line that a refused start prints.
    String refusal(String dialect) throws InterruptedException {
        assertThat(run("prepare", dialect)).isEqualTo(new Result(2, List.of()));
        assertThat(messages.lines()).hasSize(1);
        return messages.strip();
    }

    Map<String, String> exports() {
        return exports;
    }

    String messages() {
        return messages;
    }
}
