package io.quorate.acceptance.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Http;
import io.quorate.acceptance.harness.OnTestbed;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Exit codes and JSON fields. The commands run once, on the newest release's data, and are compared with all
/// releases.
final class ReleasedCommandTest extends OnTestbed {
    /// Wrong results of all releases up to 0.5.0, and the right ones.
    private static final Map<String, String> CORRECTED = Map.of(
            "quorate backup other --config zoo.cfg => 1", "quorate backup other --config zoo.cfg => 0",
            "zkCleanup.sh restored -n 3 => 2", "zkCleanup.sh restored -n 3 => 0",
            "quorate top -n 1 --server 127.0.0.1:$FREE => 0", "quorate top -n 1 --server 127.0.0.1:$FREE => 1");

    private ReleasedServer start() throws IOException {
        Release newest = Release.all().getLast();
        Path directory = newest.unpack("alone.tar.gz", testbed.directory().resolve("alone"));
        Path _ = newest.unpack("backup.tar.gz", directory.resolve("backup"));
        return ReleasedServer.standalone(testbed, directory);
    }

    private static CommandListing commands(ReleasedServer server) {
        return new CommandListing(
                Archive.unpackedOnce(),
                server.directory(),
                server.clientPort(),
                Release.QUERIES,
                Flavor::withTestJvmFlags);
    }

    @Test
    void jsonHasItsFieldsAndScriptsTheirExitCodes() throws Exception {
        ReleasedServer server = start();
        Set<String> today = new TreeSet<>(commands(server).ofInvocations("invocations"));
        today.addAll(commands(server).ofShell());

        for (Release release : Release.all()) {
            release.expectKept(release.lines("invocations.txt"), today);
        }
        expectTheConsolesFormerParameters(server);
    }

    /// Their replies have the right fields even if the parameters are ignored.
    private static void expectTheConsolesFormerParameters(ReleasedServer server) throws Exception {
        assertThat(server.page("/console/api/children?path=/app&after=config"))
                .contains("\"large\"")
                .doesNotContain("\"bytes\"", "\"config\"");

        String znode = "/console/api/znode?path=/app/config";
        HttpResponse<String> response =
                Http.send(Http.request(server.adminPort(), znode + "&acl=world:anyone:ra,ip:127.0.0.1:w")
                        .header("X-Quorate-Console", "1")
                        .PUT(HttpRequest.BodyPublishers.noBody()));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(server.page(znode)).contains("colour=blue", "\"world:anyone:ra\"", "\"ip:127.0.0.1:w\"");
    }

    @Test
    @Tag("long")
    void everyCommandHasItsExitCodes() throws IOException {
        Set<String> today = commands(start()).ofInvocations("exits");

        for (Release release : Release.all()) {
            List<String> expected = release.lines("exits.txt").stream()
                    .map(line -> CORRECTED.getOrDefault(line, line))
                    .toList();
            release.expectKept(expected, today);
        }
    }
}
