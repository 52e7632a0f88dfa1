package io.quorate.acceptance.baddays;

import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What one client does. All schedules have the same clients, and all servers nearly the same, so it matters little
/// which server a system elects.
///
/// @param server where it connects first: 0 and 1 are the followers, 2 is the leader
/// @param writes whether it writes to a znode of its own, one request at a time
/// @param holds the locks that it acquires before the schedule begins
/// @param awaits the locks that it waits for, and then keeps
record Client(String name, int server, int sessionMillis, boolean writes, List<String> holds, List<String> awaits) {
    static final String CURATOR = "curator";
    static final String KAZOO = "kazoo";
    static final String COORDINATOR = "coordinator";

    /// Curator and kazoo, by which the servers are compared.
    private static final int LIBRARIES = 2;

    static final int LEADER = 2;
    static final int LONG_SESSION_MILLIS = 30_000;
    static final int WRITE_PAUSE_MILLIS = 500;

    /// The end of the name of a holder that dies when the schedule begins.
    private static final String DIES = "-dies";

    /// The clients of one library. Holders come before the clients that wait for their locks.
    static List<Client> of(String library) {
        var clients = new ArrayList<Client>();
        // It writes, so that its session timeout starts at its death and not at an earlier ping.
        clients.add(holder(library + DIES, 0, 20_000, true));
        for (int server = 0; server <= LEADER; server++) {
            // These are idle. A write that hangs would delay their pings, and so warn them.
            clients.add(holder(library + "-holds-4s-at-" + server, server, 4_000, false));
            clients.add(holder(library + "-holds-6s-at-" + server, server, 6_000, false));
            clients.add(new Client(library + "-writes-at-" + server, server, 6_000, true, List.of(), List.of()));
        }
        for (int server = 0; server <= LEADER; server++) {
            int here = server;
            List<String> locks = clients.stream()
                    .filter(client -> client.serverOfNextOwner() == here)
                    .flatMap(client -> client.holds().stream())
                    .toList();
            clients.add(
                    new Client(library + "-waits-at-" + server, server, LONG_SESSION_MILLIS, true, List.of(), locks));
        }
        return clients;
    }

    /// Each can reach only its own server, so its writes show when that server commits: see
    /// {@link LostLease}.
    static List<Client> witnesses() {
        return IntStream.rangeClosed(0, LEADER)
                .mapToObj(at -> new Client("witness-at-" + at, at, LONG_SESSION_MILLIS, true, List.of(), List.of()))
                .toList();
    }

    static Set<String> names(List<Client> clients) {
        return clients.stream().map(Client::name).collect(toSet());
    }

    /// Counts among the living clients of one server, of Curator and kazoo.
    static int countAtOneServer(Predicate<Client> condition) {
        Stream<Client> atLeader = of("any").stream().filter(client -> client.server == LEADER);
        return LIBRARIES * (int) atLeader.filter(condition).count();
    }

    private static Client holder(String name, int server, int sessionMillis, boolean writes) {
        return new Client(name, server, sessionMillis, writes, List.of("/lock-of-" + name), List.of());
    }

    /// Faults begin at the leader or the first follower, so the second follower can pass their locks on.
    private int serverOfNextOwner() {
        return server == 1 ? 0 : 1;
    }

    boolean hasLongSession() {
        return sessionMillis >= LONG_SESSION_MILLIS;
    }

    boolean dies() {
        return name.endsWith(DIES);
    }
}
