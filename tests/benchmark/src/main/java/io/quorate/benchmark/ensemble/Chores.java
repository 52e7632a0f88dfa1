package io.quorate.benchmark.ensemble;

import io.quorate.benchmark.load.LoadFailure;
import io.quorate.harness.Command;
import io.quorate.harness.FourLetterWord;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// What operators ask of a running server: metrics, the pages of the console, and a backup.
final class Chores {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /// `%s` is the path of a znode.
    private static final List<String> PAGES = List.of(
            "/metrics",
            "/health",
            "/commands/watch_summary",
            "/console/api/ensemble",
            "/console/api/sessions",
            "/console/api/clients",
            "/console/api/znode?path=%s",
            "/console/api/children?path=%s",
            "/console/api/children?path=%s&filter=none",
            "/console/api/below?path=%s",
            "/console/api/watchers?path=%s");

    private Chores() {}

    /// ZooKeeper runs without HTTP and has no such backup, so it only gets `mntr`.
    ///
    /// @param path the znode that the console opens
    static void run(ServerUnderTest candidate, Server server, int heapMegabytes, String path) throws IOException {
        String _ = FourLetterWord.ask(server.clientPort, "mntr");
        if (candidate instanceof ServerUnderTest.Quorate quorate) {
            try {
                openPages(server, path);
                backUp(quorate, server, heapMegabytes);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new LoadFailure("interrupted");
            }
        }
    }

    private static void openPages(Server server, String path) throws IOException, InterruptedException {
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            // Releases before 0.7.0 have no token.
            Path file = server.files.directory().resolve(EnsembleLayout.DATA).resolve("admin.token");
            String token = Files.exists(file) ? Files.readString(file).strip() : "";
            for (String page : PAGES) {
                URI uri = URI.create(EnsembleLayout.url(server.httpPort) + page.replace("%s", path));
                HttpResponse<String> response = http.send(
                        HttpRequest.newBuilder(uri)
                                .header("Cookie", "quorate-token=" + token)
                                .timeout(TIMEOUT)
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
                if (response.statusCode() != 200) {
                    throw new LoadFailure(uri + " replied " + response.statusCode() + ": " + response.body());
                }
            }
        }
    }

    private static void backUp(ServerUnderTest.Quorate quorate, Server server, int heapMegabytes)
            throws IOException, InterruptedException {
        Path directory = server.files.directory();
        Process backup = Command.of(
                        quorate.home().resolve("bin/quorate").toString(),
                        "backup",
                        "--config",
                        server.files.config().toString(),
                        directory.resolve("backup").toString())
                .with("ZK_SERVER_HEAP", Integer.toString(heapMegabytes))
                .in(directory)
                .startWithLog(server.files.log());
        try {
            if (!backup.waitFor(TIMEOUT) || backup.exitValue() != 0) {
                throw new LoadFailure("the backup has failed");
            }
        } finally {
            backup.destroyForcibly();
        }
    }
}
