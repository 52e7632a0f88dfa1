package io.quorate.acceptance.soak;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.ApacheReader;
import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.EnsembleProxies;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.harness.TreeImage;
import io.quorate.acceptance.load.Load;
import io.quorate.harness.Eventually;
import io.quorate.harness.Failures;
import io.quorate.harness.Mode;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The backups of one ensemble, all in one directory, and the ways to restore them.
final class Backups {
    private static final int KEPT_CHAPTERS = 3;
    private static final String CHAPTER = "chapter-";

    private final Servers servers;
    private final Path directory;

    /// A standalone server for restored copies.
    private final Member copy;

    Backups(Testbed testbed, Servers servers) {
        this.servers = servers;
        directory = servers.longLived.directory().resolveSibling("backup");
        copy = testbed.ensemble(1, Flavor.QUORATE, Map.of()).member(1).asProcess();
    }

    private static void quorate(Member beside, Object... arguments) {
        String _ = EnsembleProxies.beside(beside, Archive.script("quorate", arguments))
                .run()
                .succeeded();
    }

    /// A change of leader may fail a backup, so it is repeated.
    void take() {
        Member at = servers.longLived;
        Eventually.passes(
                "a backup", () -> quorate(at, "backup", directory, "--config", at.config(), "--chapter-size", 8));
    }

    /// Deletes old chapters, and verifies the others.
    void pruneAndVerify() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            files.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches(CHAPTER + "\\d+"))
                    .map(name -> Integer.parseInt(name.substring(CHAPTER.length())))
                    .sorted(Comparator.reverseOrder())
                    .skip(KEPT_CHAPTERS)
                    .forEach(number -> Testbed.remove(directory.resolve(CHAPTER + number)));
        }
        quorate(servers.longLived, "backup", "verify", directory);
    }

    /// Restores the moment of `image` into a directory. Reads that with ZooKeeper's classes, and with a server, where
    /// sessions may already expire.
    void assertRestores(TreeImage image) throws Exception {
        long zxid = image.znodes().values().stream()
                .mapToLong(
                        znode -> Math.max(znode.stat().getMzxid(), znode.stat().getPzxid()))
                .max()
                .orElseThrow();
        String moment = "0x" + Long.toHexString(zxid);
        Testbed.remove(copy.versionTwo());
        quorate(servers.longLived, "restore", directory, "--at", moment, "--to", copy.dataDirectory());
        assertSame(image, TreeImage.of(ApacheReader.restore(copy).tree()), "the files restored at " + moment);
        copy.start();
        Mode _ = copy.awaitServing();
        // A session that expires takes its znodes away from under the reader.
        TreeImage served = Eventually.yields("the copy's tree is read", () -> Optional.of(TreeImage.through(copy)));
        assertSame(Load.durablePart(image), Load.durablePart(served), "a server restored at " + moment);
        copy.kill();
    }

    static void assertSame(TreeImage expected, TreeImage found, String what) {
        List<String> differences = expected.differences(found);
        assertThat(differences.stream().limit(5).map(Failures::brief))
                .as("%d differences in %s (expected / found)", differences.size(), what)
                .isEmpty();
    }

    /// Replaces the files of all servers with the end of the backup, as `docs/backup.md` describes.
    void restoreEnsemble() {
        servers.founders().forEach(servers::stop);
        for (Member member : servers.founders()) {
            Testbed.remove(member.versionTwo());
            quorate(member, "restore", directory, "--config", member.config());
        }
        servers.founders().forEach(servers::start);
        servers.ensemble.awaitServing();
    }

    /// Takes a snapshot over HTTP.
    byte[] snapshot(Member member) throws IOException {
        return send(member.asOperator("/commands/snapshot"));
    }

    /// Restores a snapshot over HTTP, for all servers, and deletes the files that it replaces.
    void restoreSnapshot(Member member, byte[] snapshot) throws IOException {
        byte[] _ = send(member.asOperator("/commands/restore?force=true").POST(BodyPublishers.ofByteArray(snapshot)));
        servers.ensemble.awaitServing();
        for (Member each : servers.founders()) {
            Servers.remove(each.versionTwo(), "replaced-*");
        }
    }

    private static byte[] send(HttpRequest.Builder builder) {
        HttpRequest request = builder.build();
        return Eventually.yields(request + " succeeds", () -> {
            try (HttpClient http = HttpClient.newHttpClient()) {
                HttpResponse<byte[]> response = http.send(request, BodyHandlers.ofByteArray());
                assertThat(response.statusCode())
                        .as(() -> new String(response.body(), UTF_8))
                        .isEqualTo(200);
                return Optional.of(response.body());
            }
        });
    }
}
