package io.quorate.harness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The directory of one server, with its `zoo.cfg` and `server.log`.
public record ServerFiles(int id, Path directory) {
    /// A `server.N` line without role and client address.
    public static String serverLine(int id, String host, int quorumPort, int electionPort) {
        return "server." + id + "=" + host + ":" + quorumPort + ":" + electionPort;
    }

    public Path config() {
        return directory.resolve("zoo.cfg");
    }

    public Path log() {
        return directory.resolve("server.log");
    }

    /// Writes `zoo.cfg` with these lines and `dataDir`, and creates the data directory with its `myid`.
    public void write(Path dataDirectory, List<String> lines) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(Files.createDirectories(dataDirectory).resolve("myid"), id + "\n");
        String dataDir = "dataDir=" + dataDirectory.toString().replace("\\", "\\\\");
        Files.writeString(config(), String.join("\n", lines) + "\n" + dataDir + "\n");
    }

    /// The lines of `server.log`, from all starts so far.
    public List<String> logLines() throws IOException {
        return Files.exists(log()) ? Files.readAllLines(log(), StandardCharsets.ISO_8859_1) : List.of();
    }

    /// The end of `server.log`, for failure messages.
    public String lastLines(int count) {
        try {
            List<String> lines = logLines();
            return String.join("\n", lines.subList(Math.max(0, lines.size() - count), lines.size()));
        } catch (IOException e) {
            return "(cannot read " + log() + ": " + e + ")";
        }
    }
}
