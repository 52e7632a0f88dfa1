package io.quorate.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Loopback;
import io.quorate.harness.Ports;
import io.quorate.runtime.InProcessServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Sends requests to an in-process server over a raw socket, so that any header can be set.
@Timeout(120)
final class AdminPortsTest {
    private static final String FOREIGN = "Host: other.example:8080";

    private static final List<String> PRIVATE = List.of("""
            configuration conf connection_stat_reset connections dump environment hot_paths initial_configuration
            observer_connection_stat_reset observers set_trace_mask stat_reset srst stats system_properties
            voting_view watches watches_by_path wchp snapshot""".split("\\s+"));

    private static final List<String> FOR_MONITORING = List.of("""
            /live /ready /health /metrics /commands /commands/ruok /commands/monitor /commands/mntr /commands/srvr
            /commands/isro /commands/leader /commands/zabstate /commands/dirs /commands/hash /commands/wchs
            /commands/last_snapshot /commands/gtmk""".split("\\s+"));

    @TempDir
    Path directory;

    @AutoClose
    private final InProcessServers servers = new InProcessServers();

    private final int port = Ports.reserve();

    private void start(String settings) throws Exception {
        servers.startServing(directory, settings + "admin.serverPort=" + port);
    }

    private String bearer() throws IOException {
        return "Authorization: Bearer " + AdminToken.read(directory.resolve("admin.token"));
    }

    private String get(String path, String headers) throws IOException {
        return request("GET", path, headers);
    }

    private String request(String method, String path, String headers) throws IOException {
        return Loopback.exchange(
                port, method + " " + path + " HTTP/1.1\r\n" + headers + "\r\nConnection: close\r\n\r\n");
    }

    @Test
    void onLoopbackAForeignHostNameGetsOnlyWhatMonitoringNeeds() throws Exception {
        start("");
        for (String command : PRIVATE) {
            assertThat(get("/commands/" + command, FOREIGN))
                    .as(command)
                    .startsWith("HTTP/1.1 421")
                    .contains("other.example");
        }
        for (String path : FOR_MONITORING) {
            assertThat(get(path, FOREIGN)).as(path).startsWith("HTTP/1.1 200");
        }
        for (String own : List.of("localhost:8080", "LOCALHOST", "127.0.0.1", "[::1]:8080", "zk1.localhost.")) {
            assertThat(get("/commands/stat", "Host: " + own)).as(own).startsWith("HTTP/1.1 200");
        }
        assertThat(get("/commands/stat", "Accept: */*")).startsWith("HTTP/1.1 200");
    }

    @Test
    void aPageOfAnotherSiteChangesNothing() throws Exception {
        start("");
        assertThat(get("/commands/snapshot", "Host: localhost\r\nSec-Fetch-Site: cross-site\r\n" + bearer()))
                .startsWith("HTTP/1.1 403");
        String setMask = "/commands/stmk?traceMask=1";
        assertThat(get(setMask, "Host: localhost\r\nSec-Fetch-Site: cross-site"))
                .startsWith("HTTP/1.1 403");
        assertThat(get("/commands/gtmk", "Host: localhost")).contains("\"tracemask\" : 306");
        assertThat(get(setMask, "Host: localhost\r\nSec-Fetch-Site: none")).contains("\"tracemask\" : 1");
    }

    @Test
    void aPartOfAnAllowedMethodIsRejected() throws Exception {
        start("");
        for (String path : List.of("/live", "/commands/ruok", "/commands/stmk?traceMask=1", "/commands/snapshot")) {
            for (String method : List.of("ET", "GE", "EAD")) {
                assertThat(request(method, path, "Host: localhost"))
                        .as("%s %s", method, path)
                        .startsWith("HTTP/1.1 405");
            }
        }
        for (String command : List.of("stmk?traceMask=1", "restore", "shed_connections")) {
            assertThat(request("OST", "/commands/" + command, "Host: localhost"))
                    .as(command)
                    .startsWith("HTTP/1.1 405");
        }
        assertThat(get("/commands/gtmk", "Host: localhost")).contains("\"tracemask\" : 306");
    }

    @Test
    void leaderChangeIsProtectedAndChecksItsParameter() throws Exception {
        start("");
        String path = "/commands/leader_change";
        String allowed = "Host: localhost\r\n" + bearer();
        assertThat(get(path, allowed)).startsWith("HTTP/1.1 405");
        assertThat(request("POST", path, "Host: localhost")).startsWith("HTTP/1.1 401");
        assertThat(request("POST", path, FOREIGN + "\r\n" + bearer())).startsWith("HTTP/1.1 421");
        assertThat(request("POST", path, allowed)).startsWith("HTTP/1.1 400").contains("add ?server=ID");
        assertThat(request("POST", path + "?server=x", allowed))
                .startsWith("HTTP/1.1 400")
                .contains("server=x is not the id of a member");
        assertThat(request("POST", path + "?server=0", allowed))
                .startsWith("HTTP/1.1 409")
                .contains("this server is standalone");
    }

    @Test
    void standaloneServerCanNeverStop() throws Exception {
        start("");
        assertThat(get("/can-stop", FOREIGN))
                .startsWith("HTTP/1.1 409")
                .contains("\"can_stop\" : false", "\"verdict\" : \"never\"");
        assertThat(get("/can-stop?server=7", FOREIGN)).startsWith("HTTP/1.1 400");
    }

    /// As behind a proxy on the same machine.
    @Test
    void withATokenAnyHostNameIsServed() throws Exception {
        Path token = Files.writeString(directory.resolve("token"), "abc\n");
        start("admin.tokenPath=" + token + "\n");
        assertThat(get("/commands/wchp", FOREIGN + "\r\nAuthorization: Bearer abc"))
                .startsWith("HTTP/1.1 200");
    }

    @Test
    void noPageShowsAPasswordOfTheConfiguration() throws Exception {
        String property = "quorate.test.endpoint";
        System.setProperty(property, "http://ada:hunter2@127.0.0.1:4318");
        try {
            start("""
                    # traceEndpoint=https://ada:hunter2@old:4318
                    traceEndpoint=http\\://ada\\:\\
                        hunter2@127.0.0.1\\:4318/v1/traces?key=hunter2
                    ssl.keyStore.password hunter2
                    ssl.trustStore.password\thunter2=hunter2
                    tickTime = 2000
                    slowRequestMillis=0
                    """);
            assertThat(get("/commands/icfg", "Host: localhost"))
                    .contains("@old:4318", "tickTime = 2000", "ssl.keyStore.password=(not shown)")
                    .doesNotContain("hunter2");
            assertThat(get("/commands/sysp", "Host: localhost"))
                    .contains("http://(not shown)@127.0.0.1:4318")
                    .doesNotContain("hunter2");
        } finally {
            System.clearProperty(property);
        }
    }
}
