package io.quorate.client;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Selects the next server to try, and records why servers have failed since the last connection.
final class ServerSelector {
    private static final long FIRST_PAUSE_MILLIS = 50;
    private static final long MAX_PAUSE_MILLIS = 1000;
    private static final int MAX_DOUBLINGS = 10;

    /// @param down whether the connection was refused or the host is unknown
    private record Attempt(String why, boolean down) {}

    /// Those of the application or of DNS, in random order, and then the other members. Written under `this`.
    private volatile List<ServerAddress> order;

    private volatile List<ServerAddress> given;
    private List<ServerAddress> members = List.of();

    private final @Nullable ServiceRefresh refresh;
    private final HostAddresses.Resolver resolver;

    /// Guarded by `this`.
    private final Map<ServerAddress, HostAddresses> hosts = new HashMap<>();

    /// Guarded by `this`: the session's thread writes, other threads read.
    private final Map<ServerAddress, Attempt> unanswered = new LinkedHashMap<>();

    private final AtomicReference<@Nullable ServerAddress> preferred = new AtomicReference<>();

    private @Nullable ServerAddress current;
    private @Nullable String rejection;
    private int next;
    private int attempts;
    private int rounds;

    /// Each client uses a random order, which distributes clients over the servers.
    ///
    /// @param refresh null if the servers stay the same
    ServerSelector(List<ServerAddress> servers, @Nullable ServiceRefresh refresh, HostAddresses.Resolver resolver) {
        this.resolver = resolver;
        this.given = shuffled(servers);
        this.order = given;
        this.refresh = refresh;
    }

    static ServerSelector of(ConnectString servers) {
        return new ServerSelector(servers.servers(), ServiceRefresh.of(servers.service()), InetAddress::getAllByName);
    }

    private static List<ServerAddress> shuffled(List<ServerAddress> servers) {
        List<ServerAddress> shuffled = new ArrayList<>(servers);
        Collections.shuffle(shuffled);
        return List.copyOf(shuffled);
    }

    /// Thread-safe.
    List<ServerAddress> all() {
        return order;
    }

    ServerAddress next() {
        ServerAddress better = preferred.getAndSet(null);
        if (better != null) {
            return better;
        }
        if (refresh != null) {
            update(refresh.servers(given));
        }
        return advance();
    }

    private synchronized ServerAddress advance() {
        ServerAddress server = order.get(next);
        next = (next + 1) % order.size();
        return server;
    }

    synchronized HostAddresses addressesOf(ServerAddress server) {
        return hosts.computeIfAbsent(server, ignored -> new HostAddresses(server.host(), resolver));
    }

    private synchronized void update(List<ServerAddress> found) {
        if (!Set.copyOf(found).equals(Set.copyOf(given))) {
            given = shuffled(found);
            arrange();
        }
    }

    /// The addresses of the ensemble's members are tried, too. Thread-safe.
    synchronized void setMembers(List<ServerAddress> addresses) {
        members = shuffled(addresses);
        arrange();
    }

    /// The group in which a server has answered comes first: the application may be unable to reach the other one.
    /// That server comes last in its group.
    private void arrange() {
        List<ServerAddress> first = new ArrayList<>(given);
        List<ServerAddress> second = new ArrayList<>(members);
        second.removeAll(given);
        if (current != null && !given.contains(current) && !members.isEmpty()) {
            first = new ArrayList<>(members);
            second = new ArrayList<>(given);
            second.removeAll(members);
        }
        Collections.rotate(first, -1 - first.indexOf(current));
        first.addAll(second);
        order = List.copyOf(first);
        hosts.keySet().retainAll(order);
        unanswered.keySet().retainAll(order);
        next = 0;
        attempts = 0;
    }

    /// Makes `server` the next one. Thread-safe.
    void prefer(ServerAddress server) {
        preferred.set(server);
    }

    synchronized void answered(ServerAddress server) {
        current = server;
        if (!members.isEmpty()) {
            arrange();
        }
        attempts = 0;
        rounds = 0;
        rejection = null;
        unanswered.clear();
    }

    /// @return whether every server has failed once more
    synchronized boolean failed(ServerAddress server, String why, boolean down) {
        unanswered.put(server, new Attempt(why, down));
        attempts++;
        if (attempts < order.size()) {
            return false;
        }
        attempts = 0;
        rounds++;
        return true;
    }

    /// The server has answered, but rejects this client. A quick retry would not change that.
    synchronized void rejected(String why) {
        rejection = why;
        rounds = MAX_DOUBLINGS;
    }

    /// Grows from round to round. It is random, so that not all clients return to a restarted ensemble at once.
    synchronized long pauseNanos(long maxMillis) {
        long millis =
                Math.min(Math.min(MAX_PAUSE_MILLIS, maxMillis), FIRST_PAUSE_MILLIS << Math.min(rounds, MAX_DOUBLINGS));
        return TimeUnit.MILLISECONDS.toNanos(
                millis / 2 + ThreadLocalRandom.current().nextLong(millis / 2 + 1));
    }

    synchronized boolean allDown() {
        return order.stream().map(unanswered::get).allMatch(attempt -> attempt != null && attempt.down());
    }

    /// The servers that could not be reached, with the reason for each.
    synchronized String unanswered() {
        StringJoiner tried = new StringJoiner(", ");
        unanswered.forEach((server, attempt) -> tried.add(server + ": " + attempt.why()));
        if (rejection != null) {
            tried.add(rejection);
        }
        return tried.toString();
    }

    /// Appends the servers that could not be reached, if there are any.
    String withUnanswered(String message) {
        String tried = unanswered();
        return tried.isEmpty() ? message : message + "; " + tried;
    }
}
