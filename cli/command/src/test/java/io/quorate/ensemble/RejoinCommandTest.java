package io.quorate.ensemble;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.RejoinWord;
import io.quorate.admin.RejoinWord.Reply;
import io.quorate.admin.RejoinWord.Request;
import io.quorate.admin.RejoinWord.Result;
import io.quorate.admin.RejoinWord.State;
import io.quorate.client.ServerAddress;
import io.quorate.command.CommandRun;
import io.quorate.command.Credentials;
import io.quorate.command.ThreeServers;
import io.quorate.launch.StatusCommand;
import io.quorate.model.ServerId;
import io.quorate.probe.Probe;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `quorate rejoin` on real servers, of which some have run standalone with writes.
@Timeout(300)
final class RejoinCommandTest {
    private static final String SUPER_USER = "super:password";
    private static final String SECRET = "the secret of the servers";

    @TempDir
    Path directory;

    @AutoClose
    @SuppressWarnings("NullAway.Init") // each test has its own settings
    private ThreeServers servers;

    private void create(int id, String path) throws Exception {
        ZooKeeper client = servers.connect(id);
        String _ = client.create(path, null, OPEN_ACL_UNSAFE, PERSISTENT);
        client.close();
    }

    private List<String> children(int id) throws Exception {
        ZooKeeper client = servers.connect(id);
        List<String> names = client.getChildren("/", false);
        client.close();
        return names;
    }

    private void writeAlone(int id, String path) throws Exception {
        String members = Files.readString(servers.config(id));
        Files.writeString(servers.config(id), members.replaceAll("(?m)^server\\..*", ""));
        servers.launch(id);
        create(id, path);
        servers.stop(id);
        Files.writeString(servers.config(id), members);
    }

    /// Servers 1 and 2 serve `/served`, and server 3 waits with `/own`.
    private void startWithOneWaiting(boolean hasSecret) throws Exception {
        Path secret = Files.writeString(directory.resolve("secret"), SECRET);
        String settings =
                "console.changes=true\nDigestAuthenticationProvider.superDigest=" + Credentials.digestId(SUPER_USER)
                        + "\n" + (hasSecret ? "quorum.auth.secretPath=" + secret : "") + "\n";
        servers = new ThreeServers(directory, settings).withDefaultAccess().withListedClientPorts();
        writeAlone(3, "/own");
        servers.launch(1);
        servers.launch(2);
        servers.awaitInSync();
        create(1, "/served");
        servers.launch(3);
        servers.await(() -> send(3, Request.QUERY.encode()).state() == State.WAITS);
    }

    private Reply send(int id, String word) throws IOException {
        return Reply.decode(Probe.PLAIN.ask(ServerAddress.parse(servers.address(id)), word, 60_000))
                .orElseThrow();
    }

    private CommandRun rejoin(Object... arguments) {
        List<Object> all = new ArrayList<>(List.of("--yes", "--wait", 200));
        all.addAll(List.of(arguments));
        return CommandRun.of(new RejoinCommand(), all.toArray());
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "secret", "login"})
    void eachCredentialEndsTheWait(String credential) throws Exception {
        startWithOneWaiting(credential.equals("secret"));

        CommandRun run = switch (credential) {
            case "file" -> rejoin(3, "--config", servers.config(3));
            case "secret" -> rejoin(3, "--config", servers.config(1));
            default -> rejoin(3, "--server", servers.address(1), "--auth", SUPER_USER);
        };

        assertThat(run.succeeded()).contains("The data that waits on server 3: ", "Server 3 serves");
        assertThat(children(3)).containsExactlyInAnyOrder("zookeeper", "served");
        assertThat(servers.log(3).resolve("version-2")).isDirectoryContaining("glob:**/replaced-*");
        assertThat(servers.data(3)).isDirectoryNotContaining("glob:**/rejoin-*");
    }

    @Test
    void nothingChangesWithoutACredentialOrIfANamedServerDoesNotWait() throws Exception {
        startWithOneWaiting(true);
        String address = servers.address(3);

        assertThat(rejoin(3, "--server", address).refused()).contains("Not allowed");
        assertThat(rejoin(3, "--server", address, "--auth", "super:wrong").refused())
                .contains("the password is wrong");
        assertThat(rejoin(2, 3, "--server", address, "--auth", SUPER_USER).refused())
                .contains("Server 2 does not wait for this command: it serves clients");
        assertThat(rejoin(7, "--server", address).refused()).contains("no server 7");
        String challenge = send(3, Request.QUERY.encode()).challenge();
        for (Request request : List.of(
                new Request(challenge, UUID.randomUUID().toString(), "", ""),
                new Request(challenge, "../myid", "", ""),
                new Request(challenge, "", RejoinWord.sign(SECRET, new ServerId(2), challenge), ""))) {
            assertThat(send(3, request.encode()).result()).isEqualTo(Result.NOT_AUTHORIZED);
        }
        var outdated = new Request("earlier", "", RejoinWord.sign(SECRET, new ServerId(3), "earlier"), "");
        assertThat(send(3, outdated.encode()).result()).isEqualTo(Result.REFUSED);
        assertThat(send(3, Request.QUERY.encode().replace('&', '%')).result()).isEqualTo(Result.REFUSED);
        var toServing = new Request(send(2, Request.QUERY.encode()).challenge(), "", "", SUPER_USER);
        assertThat(send(2, toServing.encode()).reason()).isEqualTo("it serves clients");

        assertThat(send(3, Request.QUERY.encode()).state()).isEqualTo(State.WAITS);
    }

    @Test
    void withoutALeaderEitherSideCanBeKeptButNotNeither() throws Exception {
        servers = new ThreeServers(directory, "").withListedClientPorts();
        writeAlone(1, "/first");
        writeAlone(3, "/third");
        for (int id : ThreeServers.IDS) {
            servers.launch(id);
        }
        servers.await(() -> CommandRun.of(new StatusCommand(), "--server", servers.address(2))
                .err()
                .contains("To keep the data of 1, run quorate rejoin 3. To keep the data of 3, run quorate rejoin 1."));

        assertThat(rejoin(1, 3, "--config", servers.config(1)).refused()).contains("no server with data");
        String _ = rejoin(1, "--config", servers.config(1)).succeeded();

        assertThat(children(1)).containsExactlyInAnyOrder("zookeeper", "third");
    }

    private HttpResponse<String> http(int id, String method, String path, String token) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + servers.adminPort(id) + path))
                            .method(method, HttpRequest.BodyPublishers.noBody())
                            .header("x-quorate-console", "1")
                            .header("authorization", "Bearer " + token)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theConsoleOfAnyServerEndsTheWaitForAnOperator(int console) throws Exception {
        startWithOneWaiting(true);
        String token =
                Files.readString(servers.data(console).resolve("admin.token")).strip();
        servers.await(() ->
                http(console, "GET", "/console/api/ensemble", "none").body().contains("\"holdings\""));

        assertThat(http(console, "POST", "/console/api/rejoin?server=3", "none").statusCode())
                .isEqualTo(403);
        assertThat(http(console, "POST", "/console/api/rejoin?server=2", token).body())
                .contains("NOT_WAITING");
        assertThat(http(console, "POST", "/console/api/rejoin?server=3", token).statusCode())
                .isEqualTo(200);

        assertThat(children(3)).containsExactlyInAnyOrder("zookeeper", "served");
    }

    @Test
    void theReplyToTheReadinessProbeStaysTheSameWhileClientsWrite() throws Exception {
        startWithOneWaiting(false);
        servers.await(() -> http(3, "GET", "/ready", "none").body().contains("run quorate rejoin 3."));
        String first = http(3, "GET", "/ready", "none").body();
        String holdings = send(3, Request.QUERY.encode()).holdings();

        create(1, "/more");
        servers.await(() -> !send(3, Request.QUERY.encode()).holdings().equals(holdings));

        assertThat(http(3, "GET", "/ready", "none").body()).isEqualTo(first);
    }
}
