package io.quorate.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ServerProcessTest {
    @TempDir
    Path directory;

    private static LocalServer serverIn(Path directory) throws IOException {
        LocalServer server = new LocalServer(1, Files.createDirectories(directory), 0, 0, 0, 0);
        Files.writeString(server.config(), "");
        return server;
    }

    /// A waiting shell stands in for the JVM. Only its arguments matter.
    @Test
    void aLeftOverServerIsKnownByItsWholeCommandLineAndUnderAnotherPath() throws Exception {
        LocalServer server = serverIn(directory.resolve("server-1"));
        LocalServer linked = serverIn(Files.createSymbolicLink(directory.resolve("link"), server.directory()));
        LocalServer other = serverIn(directory.resolve("other"));
        String classPath = "/a/long/path.jar:".repeat(500);
        Process process = new ProcessBuilder(
                        "sh", "-c", "echo; read line", classPath, "io.quorate.runtime.ServerMain", "" + server.config())
                .start();
        try {
            assertThat(process.getInputStream().read()).isEqualTo('\n');
            Files.writeString(server.pid(), process.pid() + "\n");
            Files.writeString(other.pid(), process.pid() + "\n");

            assertThat(ServerProcess.findLeftOver(server)).contains(process.toHandle());
            assertThat(ServerProcess.findLeftOver(linked)).contains(process.toHandle());
            assertThat(ServerProcess.findLeftOver(other)).isEmpty();
        } finally {
            process.destroyForcibly().waitFor();
        }
        assertThat(ServerProcess.findLeftOver(server)).isEmpty();
    }
}
