package io.quorate.acceptance.baddays;

import static java.util.stream.Collectors.toSet;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// The clients of a {@link CellTrial}. Each server has the same four, and each client owns an ephemeral znode.
final class CellClients implements AutoCloseable {
    private static final String WRITER = "writer-30s-at-";

    private final CuratorClients curator;
    private final List<Client> clients = new ArrayList<>();

    CellClients(Journal journal) {
        curator = new CuratorClients(journal);
    }

    /// No client writes yet.
    void connect(List<Member> servers) throws Exception {
        for (int server = 0; server < servers.size(); server++) {
            int id = servers.get(server).id();
            add(WRITER + id, server, Client.LONG_SESSION_MILLIS, true);
            for (int millis : List.of(Client.LONG_SESSION_MILLIS, 6_000, 4_000)) {
                add("idle-" + millis / 1000 + "s-at-" + id, server, millis, false);
            }
        }
        for (Client client : clients) {
            var rotated = new ArrayList<>(servers);
            Collections.rotate(rotated, -client.server());
            curator.connect(client, Ensemble.connectString(rotated));
            curator.createZnodes(client.name());
        }
    }

    private void add(String name, int server, int sessionMillis, boolean writes) {
        clients.add(new Client(name, server, sessionMillis, writes, List.of(), List.of()));
    }

    void startWriting(Predicate<Client> which) {
        names(which).forEach(curator::startWriting);
    }

    void startBurstAt(Member server) throws Exception {
        curator.startBurst(WRITER + server.id());
    }

    Set<String> names(Predicate<Client> which) {
        return clients.stream().filter(which).map(Client::name).collect(toSet());
    }

    @Override
    public void close() {
        curator.close();
    }
}
