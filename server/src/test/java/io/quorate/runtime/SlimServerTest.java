package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Jdk;
import io.quorate.Loopback;
import io.quorate.harness.Command;
import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.InvalidConfigException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// An embedded server without the optional libraries must serve clients, even if the features that need those
/// libraries are enabled.
@Timeout(120)
final class SlimServerTest {
    private static final List<String> OPTIONAL = List.of(
            "logback",
            "opentelemetry",
            "junit",
            "assertj",
            "apiguardian",
            "opentest4j",
            "archunit",
            "zookeeper",
            "quorate-apache");

    @TempDir
    Path directory;

    /// Runs in a process of its own.
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws IOException, InvalidConfigException {
            var config = ConfigReader.read(List.of(arguments), new Properties());
            try (Server server =
                    Server.start(config, code -> Runtime.getRuntime().halt(code))) {
                System.out.println(Loopback.exchange(server.clientPort(), "ruok"));
            }
        }
    }

    @Test
    void servesWithoutLogbackAndOpenTelemetry() throws Exception {
        Path config = Files.writeString(directory.resolve("zoo.cfg"), """
                dataDir=%s
                clientPort=0
                clientPortAddress=127.0.0.1
                admin.enableServer=false
                4lw.commands.whitelist=*
                audit.enable=true
                traceEndpoint=http://127.0.0.1:1/v1/traces
                """.formatted(directory.resolve("data")));
        String libraries = Stream.of(Jdk.CLASS_PATH.split(File.pathSeparator, -1))
                .filter(entry ->
                        OPTIONAL.stream().noneMatch(Path.of(entry).getFileName().toString()::contains))
                .collect(Collectors.joining(File.pathSeparator));
        Command program = Jdk.java(
                "-Dzookeeper.log.dir=" + directory, "-cp", libraries, Program.class.getName(), config.toString());
        assertThat(program.run().succeeded().lines()).contains("imok");
    }

    @Test
    void servesWithoutAFileAsSoonAsItHasStarted() throws Exception {
        try (Server server = Server.startStandalone(directory, Map.of("4lw.commands.whitelist", "isro"), _ -> {})) {
            assertThat(server.connectString()).isEqualTo("127.0.0.1:" + server.clientPort());
            assertThat(Loopback.exchange(server.clientPort(), "isro")).isEqualTo("rw");
        }
    }
}
