package io.quorate.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.command.CommandRun;
import io.quorate.command.ThreeServers;
import io.quorate.ensemble.ReloadCommand;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `quorate reload`, as the shell, the console and clients see it.
final class ReloadedServersTest {
    @TempDir
    Path directory;

    private static CommandRun reload(Path file, String lines) throws IOException {
        Files.writeString(file, lines + "\n", StandardOpenOption.APPEND);
        return CommandRun.of(new ReloadCommand(), "--config", file);
    }

    private static HttpResponse<String> http(int port, String method, String path) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                            .header("x-quorate-console", "1")
                            .method(method, HttpRequest.BodyPublishers.noBody())
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    @Test
    void quotasTheConsoleAndLimitsChangeWithoutARestart() throws Exception {
        try (ThreeServers servers =
                new ThreeServers(directory, "").withDefaultAccess().start()) {
            String leader = servers.address();
            Path file = servers.config(servers.leader());
            int port = servers.adminPort(servers.leader());
            List<String> setQuota = List.of("setquota", "-N", "1", "/q");
            Outcome.ofQuorate(leader, "create", "/q");
            assertThat(Outcome.ofQuorate(leader, "setquota", "-n", "1", "/q").err())
                    .contains("only logs a warning");
            assertThat(Outcome.at(leader, setQuota).err()).contains("only with enforceQuota=true");
            reload(file, "4lw.commands.whitelist=conf").succeeded();

            assertThat(reload(file, "enforceQuota=true\nconsole.changes=true\nmultiRead.maxOps=one")
                            .refused())
                    .contains("has changed nothing", "multiRead.maxOps=one");
            Outcome warned = Outcome.at(leader, setQuota).settled();
            assertThat(warned.err()).contains("not enforced");
            assertThat(warned.exitCode()).isZero();
            assertThat(http(port, "POST", "/console/api/znode?path=/c").statusCode())
                    .isEqualTo(403);

            assertThat(reload(file, "multiRead.maxOps=1\nmaxSessionTimeout=33000\ntickTime=1000")
                            .succeeded())
                    .contains("In effect: enforceQuota=true, was not set", "Needs a restart: tickTime");
            assertThat(Outcome.at(leader, setQuota).settled()).isEqualTo(new Outcome(warned.out(), "", 0));
            assertThat(Outcome.ofQuorate(leader, "create", "/q/a").err()).containsIgnoringCase("quota");
            assertThat(http(port, "POST", "/console/api/znode?path=/c").statusCode())
                    .isEqualTo(200);
            assertThat(http(port, "GET", "/commands/conf").body())
                    .contains("\"enforceQuota\" : \"true\"", "\"max_session_timeout\" : 33000", "\"tick_time\" : 2000");
            ZooKeeper client = servers.connect();
            try {
                assertThat(client.getSessionTimeout()).isEqualTo(33_000);
                assertThatThrownBy(() -> client.multi(List.of(Op.getData("/q"), Op.getData("/c"))))
                        .isInstanceOf(KeeperException.class);
            } finally {
                client.close();
            }
            assertThat(servers.data(servers.leader())).isDirectoryNotContaining("glob:**/reload-*");
        }
    }

    @Test
    void withoutAServerTheRequestIsWithdrawn() throws IOException {
        assertThat(reload(Files.createFile(directory.resolve("zoo.cfg")), "dataDir=" + directory)
                        .refused())
                .contains("no server runs");
        assertThat(directory).isDirectoryNotContaining("glob:**/reload-*");
    }
}
