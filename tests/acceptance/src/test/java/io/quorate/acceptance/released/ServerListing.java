package io.quorate.acceptance.released;

import io.quorate.harness.FourLetterWord;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Lists all names that a running server reports: metrics with their types and labels, the lines of four-letter
/// words, and the status, content type and JSON fields of every HTTP route.
///
///     mntr zk_uptime
///     /metrics readlatency{quantile}
///     GET /commands/ruok $.command string
final class ServerListing {
    private static final List<String> WORDS = List.of("conf", "envi", "srvr", "stat", "dirs", "wchs", "isro", "ruok");
    private static final String JSON_WORD = "WORD ";

    private static final Pattern COMMAND = Pattern.compile("(?<=href=\")/commands/\\w+");
    private static final Pattern SAMPLE = Pattern.compile("(\\w+)(\\{.*})? \\S+");
    private static final Pattern LABEL = Pattern.compile("\\w+(?==\")");

    /// In names of metrics about one server.
    private static final Pattern SERVER_ID = Pattern.compile("(?<=[_.])[1-9](?=_)");

    /// These depend on the JVM, on its first collection, on the course of elections, on other clients, or on the
    /// machine: a slow disk is a condition.
    private static final Pattern INCIDENTAL = Pattern.compile("pool_allocated|^GET /commands/system_properties \\$\\."
            + "|\\.conditions\\[]|\\.news\\[]\\.(?:server |values\\[])"
            + "|^(?!/metrics|.*" + SampleSession.NAMESPACE + "_).*_per_namespace");

    private final int clientPort;
    private final int adminPort;
    private final String token;
    private final Queries queries;
    private final SortedSet<String> lines = new TreeSet<>();

    ServerListing(int clientPort, int adminPort, String token, Queries queries) {
        this.token = token;
        this.clientPort = clientPort;
        this.adminPort = adminPort;
        this.queries = queries;
    }

    /// Sends all requests, and returns the names found by this and earlier calls. Writes below `/sample`.
    SortedSet<String> ask() throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newBuilder()
                        .version(HttpClient.Version.HTTP_1_1)
                        .build();
                SampleSession session = new SampleSession(clientPort)) {
            if (FourLetterWord.ask(clientPort, "srvr").contains("Mode: standalone")) {
                session.causeDigest();
            }
            words();
            metrics(send(http, "GET /metrics").body());
            List<String> requests = queries.in("requests");
            for (String command : COMMAND.matcher(send(http, "GET /commands").body())
                    .results()
                    .map(MatchResult::group)
                    .toList()) {
                add("/commands has " + command);
                if (requests.stream().noneMatch(request -> request.matches("\\w+ " + command + "\\b.*"))) {
                    reply("GET " + command, send(http, "GET " + command));
                }
            }
            for (String request : requests) {
                if (request.startsWith(JSON_WORD)) {
                    String word = request.substring(JSON_WORD.length());
                    // The argument of `hour` is an uptime.
                    String text = FourLetterWord.ask(clientPort, word.equals("hour") ? word + "\0".repeat(8) : word);
                    JsonFields.of(request, text).forEach(this::add);
                } else {
                    reply(request, send(http, session.fillIn(request)));
                }
            }
        }
        return new TreeSet<>(lines);
    }

    private void add(String line) {
        if (!INCIDENTAL.matcher(line).find()) {
            lines.add(SERVER_ID.matcher(line).replaceAll("N"));
        }
    }

    private void words() throws IOException {
        FourLetterWord.ask(clientPort, "mntr").lines().forEach(line -> add("mntr " + line.split("\t", 2)[0]));
        for (String word : WORDS) {
            FourLetterWord.ask(clientPort, word)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith(" "))
                    .forEach(line -> add(word + " " + line.split("[=:]", 2)[0].replaceAll("\\d+", "N")));
        }
    }

    private void metrics(String text) {
        for (String line : text.lines().toList()) {
            var sample = SAMPLE.matcher(line);
            if (line.startsWith("# TYPE ")) {
                add("/metrics " + line.substring(2));
            } else if (sample.matches()) {
                add("/metrics " + sample.group(1)
                        + LABEL.matcher(line)
                                .results()
                                .map(MatchResult::group)
                                .sorted()
                                .collect(Collectors.joining(",", "{", "}")));
            }
        }
    }

    private void reply(String request, HttpResponse<String> response) throws IOException {
        String type =
                response.headers().firstValue("content-type").orElse("nothing").split(";", 2)[0];
        add(request + " => " + response.statusCode() + " " + type);
        if (type.endsWith("json") && !response.body().isBlank()) {
            JsonFields.of(request, response.body()).forEach(this::add);
        }
    }

    /// @param request `METHOD PATH [BODY]`
    private HttpResponse<String> send(HttpClient http, String request) throws IOException, InterruptedException {
        String[] parts = request.split(" ", 3);
        return http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + adminPort + parts[1]))
                        .header("Authorization", "digest user:password")
                        .header("Cookie", "quorate-token=" + token)
                        .header("X-Quorate-Console", "1")
                        .method(
                                parts[0],
                                parts.length == 3
                                        ? HttpRequest.BodyPublishers.ofString(parts[2].translateEscapes())
                                        : HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
