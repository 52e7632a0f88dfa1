package io.quorate.admin.conditions;

import io.quorate.admin.conditions.Shares.Share;
import io.quorate.model.Sentence;
import io.quorate.model.SessionId;
import io.quorate.transport.clients.statistics.Connections;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Names the clients that cause most of the requests, watches or ephemeral znodes. It visits the clients only while
/// the totals are large, and adds nothing to the way of a request.
public final class ClientCheck implements ConditionCheck {
    static final int MIN_REQUESTS_PER_SECOND = 1_000;
    static final int MIN_WATCHES = 10_000;
    static final int MIN_EPHEMERALS = 1_000;

    private final Clients clients;
    private long sampledNanos;
    private long requests;

    /// By connection; empty unless the last sample found the server busy.
    private Map<InetSocketAddress, Long> received = Map.of();

    private volatile List<Condition> found = List.of();

    /// What the server knows about its clients.
    public interface Clients {
        /// Since the start or the last reset.
        long requests();

        List<Connections.Row> connections();

        /// Visits each session with the number of its watched paths, unless there are fewer than `minTotal`.
        void watches(int minTotal, ObjLongConsumer<SessionId> visitor);

        /// The same for ephemeral znodes.
        void ephemerals(int minTotal, ObjLongConsumer<SessionId> visitor);
    }

    public ClientCheck(Clients clients, long nanos) {
        this.clients = clients;
        sampledNanos = nanos;
    }

    @Override
    public List<Condition> evaluate() {
        return found;
    }

    @Override
    public void sample(long nanos) {
        found = Stream.of(load(nanos), watches(), ephemerals())
                .filter(Objects::nonNull)
                .toList();
    }

    private @Nullable Condition load(long nanos) {
        long millis = Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos - sampledNanos));
        long minRequests = MIN_REQUESTS_PER_SECOND * millis / 1000;
        long requestsBefore = requests;
        Map<InetSocketAddress, Long> receivedBefore = received;
        sampledNanos = nanos;
        requests = clients.requests();
        received = new HashMap<>();
        if (requests - requestsBefore < minRequests) {
            return null;
        }
        Shares<SessionId> shares = new Shares<>();
        for (Connections.Row row : clients.connections()) {
            if (!row.session().equals(SessionId.NONE)) {
                received.put(row.remote(), row.received());
                shares.add(row.session(), Math.max(0, row.received() - receivedBefore.getOrDefault(row.remote(), 0L)));
            }
        }
        List<Share<SessionId>> heavy = shares.dominant(minRequests);
        if (heavy.isEmpty() || receivedBefore.isEmpty()) {
            return null;
        }
        return ConditionKind.CLIENT_LOAD
                .with(
                        Sentence.of(
                                "Of this server's %s requests per second, %s come from %s.",
                                Amounts.count(shares.total() * 1000 / millis),
                                Amounts.percent(Shares.sum(heavy), shares.total()),
                                number(heavy)),
                        Sentence.of(
                                "If that is not intended, look for polling or a retry loop. quorate top shows the busy paths."))
                .withDetail(names(heavy));
    }

    private @Nullable Condition watches() {
        Shares<SessionId> shares = new Shares<>();
        clients.watches(MIN_WATCHES, shares::add);
        List<Share<SessionId>> heavy = shares.dominant(MIN_WATCHES);
        if (heavy.isEmpty()) {
            return null;
        }
        return ConditionKind.CLIENT_WATCHES
                .with(
                        Sentence.of(
                                "Of this server's %s watches, %s belong to %s.",
                                Amounts.count(shares.total()),
                                Amounts.percent(Shares.sum(heavy), shares.total()),
                                number(heavy)),
                        Sentence.of(
                                "If that is not intended, look for watches that are never removed. One recursive watch can replace many."))
                .withDetail(names(heavy));
    }

    private @Nullable Condition ephemerals() {
        Shares<SessionId> shares = new Shares<>();
        clients.ephemerals(MIN_EPHEMERALS, shares::add);
        List<Share<SessionId>> heavy = shares.dominant(MIN_EPHEMERALS);
        // All servers have the same ephemeral znodes. One report is enough: that with the client's address.
        if (heavy.isEmpty()
                || clients.connections().stream()
                        .noneMatch(row -> row.session().equals(heavy.getFirst().client()))) {
            return null;
        }
        return ConditionKind.CLIENT_EPHEMERALS
                .with(
                        Sentence.of(
                                "Of the ensemble's %s ephemeral znodes, %s belong to %s.",
                                Amounts.count(shares.total()),
                                Amounts.percent(Shares.sum(heavy), shares.total()),
                                number(heavy)),
                        Sentence.of(
                                "If that is not intended, look for znodes that are never deleted. They are all deleted at once when their session ends."))
                .withDetail(names(heavy));
    }

    private static Sentence number(List<Share<SessionId>> heavy) {
        return heavy.size() == 1 ? Sentence.of("one client") : Sentence.of("%s clients", heavy.size());
    }

    /// A session that is connected to another server has no address here.
    private Sentence names(List<Share<SessionId>> heavy) {
        List<Connections.Row> rows = clients.connections();
        List<String> names = heavy.stream()
                .map(share -> rows.stream()
                        .filter(row -> row.session().equals(share.client()))
                        .map(row -> share.client() + " (" + row.remote().getHostString() + ")")
                        .findFirst()
                        .orElse(share.client().toString()))
                .toList();
        return Sentence.of("Sessions: %s.", Amounts.list(names));
    }
}
