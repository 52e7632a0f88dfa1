package io.quorate.console;

import io.quorate.admin.Fields;
import io.quorate.admin.ServerStats;
import io.quorate.model.SessionId;
import io.quorate.replica.SessionsAndWatches;
import io.quorate.transport.clients.statistics.Connections;
import io.quorate.transport.web.WebRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The sessions of the ensemble with their ephemeral znodes, and with connection and watches if the client is
/// connected to this server.
record SessionsPage(ServerStats stats) {
    /// A longer page would be slow and too long to read.
    private static final int MAX_ROWS = 100;

    private static final int MAX_PATHS = 20;

    /// The server that opened a session has its id in the first byte.
    private static final int SERVER_SHIFT = 56;

    /// Lists sessions, or closes the one that `close` names.
    Fields answer(WebRequest request) throws HttpErrorException {
        Map<String, String> parameters = request.parameters();
        if (request.method().equals("GET")) {
            return list(parameters.getOrDefault("search", ""), parameters.getOrDefault("sort", ""));
        }
        return close(parameters.getOrDefault("close", ""));
    }

    private Fields close(String id) throws HttpErrorException {
        Row wanted = rows().stream()
                .filter(row -> row.id().toString().equals(id))
                .findFirst()
                .orElseThrow(() -> new HttpErrorException(404, "There is no session " + id + "."));
        if (wanted.connection() == null) {
            throw new HttpErrorException(
                    409, "Session " + id + " is not connected to this server. Close it in the console of its server.");
        }
        stats.operations().terminateSession(wanted.id());
        return new Fields().with("closed", id);
    }

    private Fields list(String search, String sort) throws HttpErrorException {
        List<Row> all = rows();
        String wanted = search.strip().toLowerCase(Locale.ROOT);
        List<Row> found = all.stream()
                .filter(row -> row.matches(wanted))
                .sorted(order(sort))
                .toList();
        return new Fields()
                .with("total", all.size())
                .with(
                        "connected",
                        all.stream().filter(row -> row.connection() != null).count())
                .with("found", found.size())
                .with(
                        "sessions",
                        found.stream().limit(MAX_ROWS).map(Row::fields).toList());
    }

    private static Comparator<Row> order(String sort) {
        Comparator<Row> first = switch (sort) {
            case "client" -> Comparator.comparing(Row::address);
            case "requests" -> Comparator.comparingLong(row -> -row.requests());
            case "ephemerals" ->
                Comparator.comparingInt(row -> -row.ephemerals().size());
            case "watches" -> Comparator.comparingInt(row -> -row.watches().size());
            default -> Comparator.comparingInt(ignored -> 0);
        };
        return first.thenComparingLong(row -> row.id().value());
    }

    private List<Row> rows() throws HttpErrorException {
        SessionsAndWatches survey = stats.sessionsAndWatches();
        if (survey == null) {
            throw new HttpErrorException(503, "The server is stopping.");
        }
        Map<SessionId, Connections.Row> connections = new HashMap<>();
        for (Connections.Row row : stats.connections().rows()) {
            if (!row.session().equals(SessionId.NONE)) {
                connections.put(row.session(), row);
            }
        }
        Map<SessionId, List<String>> watches = new HashMap<>();
        for (SessionsAndWatches.Watch watch : survey.watches()) {
            watches.computeIfAbsent(watch.session(), ignored -> new ArrayList<>())
                    .add(watch.path());
        }
        Map<SessionId, List<String>> ephemerals = survey.ephemerals();
        // Local sessions are known to this server only.
        Set<SessionId> ids = new LinkedHashSet<>(survey.timeouts().keySet());
        ids.addAll(connections.keySet());
        return ids.stream()
                .map(id -> new Row(
                        id,
                        connections.get(id),
                        ephemerals.getOrDefault(id, List.of()),
                        watches.getOrDefault(id, List.of())))
                .toList();
    }

    /// @param connection null if the client is connected to another server, or to none at the moment
    private record Row(
            SessionId id, Connections.@Nullable Row connection, List<String> ephemerals, List<String> watches) {
        String address() {
            // After all digits and letters: clients of other servers come last.
            return connection == null
                    ? "~"
                    : connection.remote().getAddress().getHostAddress() + ":"
                            + connection.remote().getPort();
        }

        long requests() {
            return connection == null ? -1 : connection.received();
        }

        boolean matches(String search) {
            return search.isEmpty()
                    || id.toString().contains(search)
                    || address().contains(search)
                    || Stream.concat(ephemerals.stream(), watches.stream())
                            .anyMatch(path -> path.toLowerCase(Locale.ROOT).contains(search));
        }

        Fields fields() {
            Fields fields = new Fields()
                    .with("id", id.toString())
                    .with("opened_by", id.value() >>> SERVER_SHIFT)
                    .with("ephemeral_count", ephemerals.size())
                    .with("ephemerals", ephemerals.stream().limit(MAX_PATHS).toList())
                    .with("watch_count", watches.size())
                    .with("watches", watches.stream().limit(MAX_PATHS).toList());
            if (connection == null) {
                return fields;
            }
            return fields.with("client", address())
                    .with("encrypted", connection.encrypted())
                    .with("since", connection.establishedMillis())
                    .with("timeout_millis", connection.timeoutMillis())
                    .with("requests", connection.received());
        }
    }
}
