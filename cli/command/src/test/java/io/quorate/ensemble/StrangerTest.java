package io.quorate.ensemble;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ServerAddress;
import io.quorate.command.CommandRun;
import io.quorate.command.ThreeServers;
import io.quorate.probe.Probe;
import io.quorate.shell.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// What a caller without a login gets from the words, the HTTP port and the console, and what an operator gets. The
/// root is open, and the whitelist has every word that we generate anywhere.
@Timeout(180)
final class StrangerTest {
    private static final String WORDS = "srvr,mntr,conf,envi,hash,ruok,isro,stat,hotp,load,conn,hour";
    private static final String LOGIN = "payroll";
    private static final String SUPER_USER = "super:pass wörd";

    private static ThreeServers servers;
    private static ZooKeeper application;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        String settings = "4lw.commands.whitelist=" + WORDS + "\nconsole.changes=true\n"
                + "DigestAuthenticationProvider.superDigest=" + DigestAuthenticationProvider.generateDigest(SUPER_USER)
                + "\n";
        servers = new ThreeServers(directory, settings).withDefaultAccess().start();
        application = servers.connect(1);
        application.addAuthInfo("digest", (LOGIN + ":secret").getBytes(UTF_8));
        application.create("/secret", "salary".getBytes(UTF_8), Ids.CREATOR_ALL_ACL, CreateMode.PERSISTENT);
        application.create("/lock", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        application.getData("/lock", true, null);
        clients("limit digest:" + LOGIN + " 1000 --config " + servers.config(1)).succeeded();
        servers.await(() -> http("GET /health", token()).contains(LOGIN)
                && http("GET /metrics", token()).contains(LOGIN));
    }

    @AfterAll
    static void stop() throws Exception {
        application.close();
        servers.close();
    }

    private static CommandRun clients(String line, String... more) {
        List<String> arguments = new ArrayList<>(List.of(line.split(" ")));
        arguments.addAll(List.of(more));
        return CommandRun.of(new ClientsCommand(servers.adminPort(1)), arguments.toArray());
    }

    private static String token() throws IOException {
        return "Bearer "
                + Files.readString(servers.data(1).resolve("admin.token")).strip();
    }

    /// Returns the status and the body.
    private static String http(String request, String authorization) throws IOException {
        String[] words = request.split(" ", 2);
        URI url = URI.create("http://127.0.0.1:" + servers.adminPort(1) + words[1]);
        var http = (HttpURLConnection) url.toURL().openConnection(Proxy.NO_PROXY);
        try {
            http.setRequestMethod(words[0]);
            http.setRequestProperty("Authorization", authorization);
            http.setRequestProperty("X-Quorate-Console", "1");
            try (InputStream body = http.getResponseCode() < 400 ? http.getInputStream() : http.getErrorStream()) {
                return http.getResponseCode() + " " + (body == null ? "" : new String(body.readAllBytes(), UTF_8));
            }
        } finally {
            http.disconnect();
        }
    }

    private static String session() {
        return "0x" + Long.toHexString(application.getSessionId());
    }

    private static void assertNamesNobody(String what, String reply) {
        assertThat(reply).as(what).doesNotContain(LOGIN, session(), Long.toString(application.getSessionId()));
    }

    @Test
    void onlyAnOperatorActs() throws Exception {
        for (String authorization : List.of("ip", "digest invented:login", "Bearer guess")) {
            for (String request : List.of(
                    "GET /commands/snapshot",
                    "POST /commands/restore",
                    "POST /commands/shed_connections?count=1",
                    "POST /commands/leader_change?server=1",
                    "POST /commands/client_rule?action=close&client=digest:" + LOGIN,
                    "POST /console/api/leader?server=1",
                    "POST /console/api/clients?action=close&client=digest:" + LOGIN,
                    "POST /console/api/sessions?close=" + session())) {
                assertThat(http(request, authorization))
                        .as("%s with %s", request, authorization)
                        .matches("(?s)40[13] .*admin.token.*super user.*");
            }
        }
        assertThat(http("GET /commands/snapshot", token())).startsWith("200 ").contains("salary");
    }

    @Test
    void noWordNamesALoginOrASession() throws Exception {
        for (String word : (WORDS + ",cond").split(",", -1)) {
            assertNamesNobody(word, Probe.PLAIN.ask(ServerAddress.parse(servers.address(1)), word, 60_000));
        }
    }

    @Test
    void noPageNamesALoginOrASession() throws Exception {
        List<String> pages = new ArrayList<>(List.of("/health", "/metrics"));
        Pattern.compile("/commands/\\w+")
                .matcher(http("GET /commands", "ip"))
                .results()
                .map(MatchResult::group)
                .forEach(pages::add);
        for (String route :
                List.of("ensemble", "news", "samples", "sessions", "clients", "znode", "history", "watchers")) {
            pages.add("/console/api/" + route + "?path=/lock");
        }
        for (String page : pages) {
            assertNamesNobody(page, http("GET " + page, "digest invented:login"));
        }
        assertThat(http("GET /commands/connections", "ip")).startsWith("200 ").contains("session_timeout");
        assertThat(http("GET /metrics", "ip")).contains("top_client_sessions{key=\"digest:(hidden)\"}");
    }

    @Test
    void theTokenShowsLoginsAndSessions() throws Exception {
        for (String command : List.of("connections", "dump", "watches", "watches_by_path")) {
            assertThat(http("GET /commands/" + command, token())).contains(Long.toString(application.getSessionId()));
        }
        for (String route : List.of("sessions", "znode", "history", "watchers")) {
            assertThat(http("GET /console/api/" + route + "?path=/lock", token()))
                    .contains(session());
        }
        assertThat(http("GET /console/api/clients", token())).contains(LOGIN);
    }

    @Test
    void theCommandShowsLoginsWithTheTokenOrToTheSuperUser() {
        String all = "--server " + servers.connectString();
        CommandRun stranger = clients(all);
        assertThat(stranger.succeeded()).contains("digest:(hidden)").doesNotContain(LOGIN);
        assertThat(stranger.err()).contains("hidden by server 1", "super user");
        assertThat(clients(all + " --config " + servers.config(1)).succeeded().split("limit 1000/s", -1))
                .as("the rule is listed once, although two servers hide its login")
                .hasSize(2)
                .anyMatch(part -> part.contains(LOGIN));
        assertThat(clients(all, "--auth", SUPER_USER).succeeded())
                .contains(LOGIN)
                .doesNotContain("(hidden)");
        assertThat(clients("limit digest:(hidden) 5 " + all).failed(2)).contains("stands for all logins");
    }

    @Test
    void whoDoesNotDenyAConnectionToAServerThatItCouldNotAsk() throws Exception {
        Outcome who = Outcome.ofQuorate(servers.address(2), "who", "0x" + Long.toHexString(application.getSessionId()));

        assertThat(who.err()).contains("name all 3 servers in --server").doesNotContain("has no connection");
    }
}
