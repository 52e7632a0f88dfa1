package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Ensemble;
import io.quorate.benchmark.ensemble.EnsembleSpec;
import io.quorate.benchmark.load.Creations;
import io.quorate.benchmark.load.Crowd;
import io.quorate.benchmark.load.Generator;
import io.quorate.benchmark.load.LargeTree;
import io.quorate.benchmark.load.Script;
import io.quorate.benchmark.load.Znodes;
import io.quorate.benchmark.recipes.Library;
import io.quorate.model.Acl;
import io.quorate.model.Identity;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// One way in which an ensemble can be large.
public enum Dimension {
    ZNODES("znodes", LargeTree.ROOT),
    CHILDREN("children of one znode", "/wide"),
    SESSIONS("sessions", Crowd.PARENT),
    WATCHES("watches", LargeTree.ROOT),
    ACLS("different ACLs", "/protected"),
    VOTERS("voters", "/");

    private static final int IN_FLIGHT = 1000;

    /// A process may be limited to 20,000 sockets. That is also why the sessions get five servers.
    private static final int SESSIONS_PER_PROCESS = 12_500;

    private static final int WATCHES_PER_SESSION = 5000;
    private static final int WATCHES_PER_ZNODE = 100;

    /// Follows the size in a description.
    final String unit;

    /// The znode that has the most below it.
    final String path;

    Dimension(String unit, String path) {
        this.unit = unit;
        this.path = path;
    }

    /// Both products get the heap that the more demanding one needs.
    EnsembleSpec spec(int size) {
        return switch (this) {
            case ZNODES -> EnsembleSpec.ENSEMBLE.withHeapOfAtLeast(650L * size);
            case WATCHES -> EnsembleSpec.ENSEMBLE.withHeapOfAtLeast(400L * size);
            case CHILDREN, ACLS -> EnsembleSpec.ENSEMBLE;
            case SESSIONS -> EnsembleSpec.ENSEMBLE.withServers(5);
            case VOTERS -> EnsembleSpec.ENSEMBLE.withServers(size);
        };
    }

    /// Brings new servers to the size. Sessions stay connected, as the deployment's clients.
    void fill(Deployment deployment, int size) throws IOException {
        Ensemble servers = deployment.servers(spec(size));
        switch (this) {
            case ZNODES -> LargeTree.create(servers.leader(), size);
            case CHILDREN -> {
                send(servers, Stream.of(Znodes.create(path)));
                Generator.complete(
                        "filling",
                        servers.leader(),
                        1,
                        IN_FLIGHT,
                        _ -> new Creations(path, Znodes.content(path), size));
            }
            case SESSIONS -> connect(deployment, servers, size, 0, 0);
            case WATCHES -> {
                int znodes = Math.max(size / WATCHES_PER_ZNODE, WATCHES_PER_SESSION);
                LargeTree.create(servers.leader(), znodes);
                connect(deployment, servers, size / WATCHES_PER_SESSION, WATCHES_PER_SESSION, znodes);
            }
            case ACLS ->
                send(
                        servers,
                        Stream.concat(
                                Stream.of(Znodes.create(path)),
                                IntStream.range(0, size).mapToObj(this::createWithOwnAcl)));
            case VOTERS -> {}
        }
    }

    private Request createWithOwnAcl(int number) {
        var owner = new Identity("digest", "user-" + number + ":" + "A".repeat(27) + "=");
        List<Acl> acl = List.of(new Acl(Acl.ALL, owner), new Acl(Acl.READ, Identity.ANYONE));
        return new Request.Create(OpCode.CREATE, path + "/" + number, Znodes.content(path), acl, 0, 0);
    }

    private static void connect(Deployment deployment, Ensemble servers, int sessions, int watchesEach, int znodes)
            throws IOException {
        send(servers, Stream.of(Znodes.create(Crowd.PARENT)));
        for (int left = sessions; left > 0; left -= SESSIONS_PER_PROCESS) {
            Stream<Object> scenario = Stream.of("crowd", Math.min(left, SESSIONS_PER_PROCESS), watchesEach, znodes);
            deployment.addClients(
                    servers, Library.QUORATE, scenario.map(String::valueOf).toList());
        }
    }

    private static void send(Ensemble servers, Stream<Request> requests) throws IOException {
        Generator.complete("filling", servers.leader(), 1, IN_FLIGHT, _ -> new Script(requests.iterator()));
    }
}
