package io.quorate.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.configuration.ConfigReader;
import io.quorate.runtime.configuration.InvalidConfigException;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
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
                            Server.start(config, code -> Runtime.getRuntime().halt(code));
                    Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.clientPort())) {
                socket.getOutputStream().write("ruok".getBytes(StandardCharsets.US_ASCII));
                System.out.write(socket.getInputStream().readAllBytes());
                System.out.println();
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
        String libraries = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry ->
                        OPTIONAL.stream().noneMatch(Path.of(entry).getFileName().toString()::contains))
                .collect(Collectors.joining(File.pathSeparator));
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Dzookeeper.log.dir=" + directory,
                        "-cp",
                        libraries,
                        Program.class.getName(),
                        config.toString())
                .redirectErrorStream(true)
                .start();
        try {
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(said.lines()).contains("imok");
            assertThat(process.exitValue()).as(said).isZero();
        } finally {
            process.destroyForcibly();
        }
    }
}
