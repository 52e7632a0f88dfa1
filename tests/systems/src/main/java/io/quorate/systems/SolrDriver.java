package io.quorate.systems;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Two nodes, started by `bin/solr`. A write adds a document to a collection with two shards.
final class SolrDriver extends Driver {
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String solr = "http://" + address(1) + "/solr/";

    SolrDriver() throws Exception {
        start(0, EMBEDDED);
        start(1, false);
        retry(() -> {
            String status = Texts.get(solr + "admin/collections?action=CLUSTERSTATUS");
            require(status.contains(address(0)) && status.contains(address(1)), "a node is missing");
        });
        Texts.get(solr + "admin/collections?action=CREATE&name=numbers&numShards=2");
        if (!EMBEDDED) {
            String status = Texts.get(solr + "admin/zookeeper/status");
            require(status.contains("\"green\""), status);
        }
    }

    private void start(int node, boolean withServer) throws IOException {
        String home = Texts.HERE + "/node-" + node;
        Texts.write(
                home + "/zoo.cfg",
                "tickTime=2000\nadmin.enableServer=false\nclientPort=" + ZOOKEEPER.replaceAll(".*:", ""));
        var command = new ProcessBuilder(System.getProperty("driver.solr"), "start", "-c", "-f", "--force");
        if (!withServer) {
            command.command().addAll(List.of("-z", ZOOKEEPER));
        }
        command.environment()
                .putAll(Map.of(
                        "SOLR_HOME",
                        home,
                        "SOLR_LOGS_DIR",
                        home + "/logs",
                        "SOLR_PID_DIR",
                        home,
                        "SOLR_HOST",
                        "127.0.0.1",
                        "SOLR_PORT",
                        "" + port(node),
                        "STOP_PORT",
                        "" + port(2 + node),
                        "GC_TUNE",
                        String.join(" ", Daemons.JVM_OPTIONS)));
        daemons.start("node-" + node, command);
    }

    @Override
    void stopEmbeddedServer() throws Exception {
        daemons.stop("node-1");
        daemons.stop("node-0");
        start(0, false);
        start(1, false);
    }

    @Override
    void write(int number) throws Exception {
        HttpResponse<String> reply = http.send(
                HttpRequest.newBuilder(URI.create(solr + "numbers/update"))
                        .header("Content-Type", "text/csv")
                        .POST(HttpRequest.BodyPublishers.ofString("id\n" + number))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
        require(reply.statusCode() == 200, reply.body());
    }

    /// The overseer takes this task from a queue of znodes.
    @Override
    void administer(String name) throws Exception {
        Texts.get(solr + "admin/collections?action=CREATEALIAS&collections=numbers&name=" + name);
        Texts.get(solr + name + "/select?q=id:0");
    }

    @Override
    Set<Integer> readBack() throws Exception {
        Texts.get(solr + "numbers/update?commit=true");
        return Texts.get(solr + "numbers/select?q=*:*&fl=id&rows=100000&wt=csv")
                .lines()
                .skip(1)
                .map(Integer::valueOf)
                .collect(Collectors.toSet());
    }
}
