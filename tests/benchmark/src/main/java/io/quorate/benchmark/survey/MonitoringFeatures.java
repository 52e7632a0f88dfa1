package io.quorate.benchmark.survey;

import static io.quorate.benchmark.survey.Fixture.check;
import static io.quorate.benchmark.survey.Fixture.once;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.benchmark.survey.Feature.Operation;
import io.quorate.benchmark.survey.Feature.Size;
import io.quorate.client.CreateMode;
import io.quorate.harness.FrameSocket;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/// The four-letter words and the HTTP routes. Each connection has a session, an ephemeral znode and a watch.
final class MonitoringFeatures {
    private static final Size CONNECTIONS = new Size(25, "connections");
    private static final Size ZNODES = new Size(1_000, "znodes");

    /// The bytes of `telnet close`.
    private static final String TELNET_CLOSE = "\u00ff\u00f4\u00ff\u00fd";

    /// ZooKeeper's default, so that the word does not turn on more logging.
    private static final int TRACE_MASK = 306;

    private static final Pattern NO_ERROR = Pattern.compile("\"error\" ?: ?null");

    /// What a reply must contain.
    ///
    /// @param perConnection whether the pattern must match once for each connection
    private record Expected(Pattern pattern, boolean perConnection) {
        void checkIn(String reply, Fixture f) throws IOException {
            int wanted = perConnection ? f.size : 1;
            check(pattern.matcher(reply).results().limit(wanted).count() == wanted, reply);
        }
    }

    private MonitoringFeatures() {}

    static Stream<Feature> all() {
        return Stream.concat(words(), routes());
    }

    private static Stream<Feature> words() {
        return Stream.of(
                word("conf", has("clientPort=")),
                word("cons", lists("sid=0x")),
                word("crst", has("Connection stats reset")),
                word("dirs", has("datadir_size: ")),
                word("dump", lists("/owned-")),
                word("envi", has("java.version=")),
                word("gtmk", has("^\\d+")),
                word("hash", has("\\A(\\p{XDigit}+: -?\\d+\n)*+\\z")),
                word("isro", has("^rw")),
                word("mntr", has("zk_znode_count")),
                word("mntr", has("zk_znode_count")).withTls(),
                word("ruok", has("^imok")),
                word("srst", has("Server stats reset")),
                word("srvr", has("Mode: standalone")),
                word("stat", lists("queued=")),
                word(
                        "stmk",
                        "stmk\0\0\0\0\0\0" + (char) (TRACE_MASK >> 8) + (char) (TRACE_MASK & 0xff),
                        has("^" + TRACE_MASK)),
                word("telnet-close", TELNET_CLOSE, has("\\A\\z")),
                word("wchc", lists("/child-")),
                word("wchp", lists("/child-")),
                word("wchs", has("Total watches:[1-9]")));
    }

    private static Stream<Feature> routes() {
        return Stream.of(
                page("http-commands", "admin.serverPort", "/commands", "identity", has("server_stats")),
                route("configuration", has("client_port")),
                route("connection_stat_reset", has("connection_stat_reset")),
                route("connections", lists("remote_socket_address")),
                route("dirs", has("datadir_size")),
                route("dump", lists("/owned-")),
                route("environment", has("java.version")),
                route("get_trace_mask", has("tracemask")),
                route("hash", has("digests")),
                route("initial_configuration", has("tickTime")),
                route("is_read_only", has("read_only")),
                route("last_snapshot", has("zxid")),
                route("leader", has("leader_id")).on(Setup.ENSEMBLE),
                route("monitor", has("znode_count")),
                route("observer_connection_stat_reset", has("stat_reset")).on(Setup.ENSEMBLE),
                route("observers", has("synced_observers")).on(Setup.ENSEMBLE),
                route("ruok", has("ruok")),
                route("server_stats", has("node_count")),
                route("set_trace_mask?traceMask=" + TRACE_MASK, has("tracemask")),
                route("stat_reset", has("stat_reset")),
                route("stats", lists("remote_socket_address")),
                route("system_properties", has("java.version")),
                route("voting_view", has("current_config")).on(Setup.ENSEMBLE),
                route("watch_summary", has("num_total_watches")),
                route("watches", lists("/child-")),
                route("watches_by_path", lists("/child-")),
                route("zabstate", has("broadcast")).on(Setup.ENSEMBLE),
                new Feature("http-shed-connections", CONNECTIONS, MonitoringFeatures::shed),
                new Feature("http-snapshot", ZNODES, f -> {
                            String last = f.children(f.size).getLast();
                            var http = new Http(f, "admin.serverPort");
                            return once(() -> check(http.snapshot().contains(last), "a snapshot without " + last));
                        })
                        .on(Setup.BACKUP),
                new Feature("http-restore", ZNODES, f -> {
                            f.children(f.size);
                            var http = new Http(f, "admin.serverPort");
                            String snapshot = http.snapshot();
                            return once(() -> {
                                has("last_zxid").checkIn(http.post("restore?force=true", snapshot), f);
                                f.unmeasured(f.session::reconnect);
                            });
                        })
                        .on(Setup.BACKUP),
                metrics("http-metrics", "identity"),
                metrics("http-metrics-gzip", "gzip"));
    }

    private static Expected has(String pattern) {
        return new Expected(Pattern.compile(pattern), false);
    }

    private static Expected lists(String pattern) {
        return new Expected(Pattern.compile(pattern), true);
    }

    static void connect(Fixture f) throws IOException {
        List<String> watched = f.children(f.size);
        List<Session> sessions = f.others(f.size);
        Fixture.concurrently(f.size, i -> {
            String path = f.root + "/owned-" + i;
            // A watch on the ephemeral znode would fire when the session closes.
            sessions.get(i)
                    .call(List.of(Fixture.create(path, 0, CreateMode.EPHEMERAL), WatchFeatures.watch(watched.get(i))));
        });
    }

    private static Feature word(String word, Expected expected) {
        return word(word, word, expected);
    }

    private static Feature word(String name, String sent, Expected expected) {
        return new Feature("word-" + name, CONNECTIONS, f -> {
            connect(f);
            return once(() -> {
                try (FrameSocket socket = Session.connect(f.target.clients())) {
                    socket.sendBytes(sent.getBytes(ISO_8859_1));
                    expected.checkIn(socket.readToTheEnd(), f);
                }
            });
        });
    }

    static String routeName(String command) {
        return "http-" + command.replaceAll("\\?.*", "").replace('_', '-');
    }

    private static Feature route(String command, Expected expected) {
        return page(routeName(command), "admin.serverPort", "/commands/" + command, "identity", expected);
    }

    private static Feature metrics(String name, String encoding) {
        return page(name, "metricsProvider.httpPort", "/metrics", encoding, has("znode_count"))
                .on(Setup.PROMETHEUS);
    }

    private static Feature page(String name, String portKey, String path, String encoding, Expected expected) {
        return new Feature(name, CONNECTIONS, f -> {
            connect(f);
            var http = new Http(f, portKey);
            return once(() -> expected.checkIn(http.send(http.request(path).header("Accept-Encoding", encoding)), f));
        });
    }

    private static Operation shed(Fixture f) throws IOException {
        var sessions = new ArrayList<>(f.others(f.size));
        sessions.add(f.session);
        var http = new Http(f, "admin.serverPort");
        Expected all = has("\"connections_shed\" ?: ?" + sessions.size() + "\\b");
        return once(() -> {
            all.checkIn(http.post("shed_connections", "{\"percentage\": 100}"), f);
            f.unmeasured(() ->
                    Fixture.concurrently(sessions.size(), i -> sessions.get(i).reconnect()));
        });
    }

    /// A client that keeps its connection open. Bodies are strings with one character for each byte.
    private static final class Http {
        private final HttpClient client;
        private final String server;

        Http(Fixture f, String portKey) {
            server = "http://127.0.0.1:" + f.target.port(portKey);
            client = f.own(HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .proxy(HttpClient.Builder.NO_PROXY)
                    .build());
        }

        HttpRequest.Builder request(String path) {
            return HttpRequest.newBuilder(URI.create(server + path))
                    .timeout(Duration.ofMillis(Session.REPLY_TIMEOUT_MILLIS));
        }

        private HttpRequest.Builder asOperator(String command) {
            return request("/commands/" + command)
                    .header("Authorization", "digest " + Setup.USER + ":" + Setup.PASSWORD);
        }

        String snapshot() throws IOException, InterruptedException {
            return send(asOperator("snapshot"));
        }

        String post(String command, String body) throws IOException, InterruptedException {
            return send(asOperator(command).POST(BodyPublishers.ofString(body, ISO_8859_1)));
        }

        String send(HttpRequest.Builder request) throws IOException, InterruptedException {
            HttpResponse<byte[]> response = client.send(request.build(), BodyHandlers.ofByteArray());
            byte[] bytes = response.headers().allValues("Content-Encoding").contains("gzip")
                    ? new GZIPInputStream(new ByteArrayInputStream(response.body())).readAllBytes()
                    : response.body();
            String body = new String(bytes, ISO_8859_1);
            check(
                    response.statusCode() == 200
                            && (!body.startsWith("{") || NO_ERROR.matcher(body).find()),
                    response.statusCode() + " " + body);
            return body;
        }
    }
}
