package io.quorate.admin.words;

import io.quorate.admin.Connections;
import io.quorate.model.SessionId;
import io.quorate.replica.Survey;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The output of `dump`: the expiry times of sessions and connections, and the ephemeral znodes of each session.
final class SessionDump {
    /// Such as `Sun Nov 22 15:42:55 UTC 2026`.
    private static final DateTimeFormatter INSTANT =
            DateTimeFormatter.ofPattern("EEE MMM dd HH:mm:ss zzz yyyy", Locale.US);

    private final StringBuilder text = new StringBuilder();

    private SessionDump() {}

    static String of(Survey survey, Connections connections, int tickMillis) {
        SessionDump dump = new SessionDump();
        dump.sessions(survey);
        dump.ephemerals(survey.ephemerals());
        dump.connections(connections, tickMillis);
        return dump.text.toString();
    }

    private void sessions(Survey survey) {
        line("SessionTracker dump:");
        boolean hasLocal = survey.localExpiries() != null;
        if (survey.localExpiries() != null) {
            expiries("Local Session", survey.localExpiries());
        }
        if (survey.expiries() != null) {
            expiries(hasLocal ? "Global Session" : "Session", survey.expiries());
        } else {
            Map<SessionId, Integer> timeouts = survey.timeouts();
            line("Global Sessions(" + timeouts.size() + "):");
            timeouts.forEach((session, timeoutMillis) -> line(session + "\t" + timeoutMillis + "ms"));
        }
    }

    private void ephemerals(Map<SessionId, List<String>> ephemerals) {
        line("ephemeral nodes dump:");
        line("Sessions with Ephemerals (" + ephemerals.size() + "):");
        ephemerals.forEach((owner, paths) -> {
            line(owner + ":");
            paths.forEach(path -> line("\t" + path));
        });
    }

    /// Groups the connections by expiry time, rounded up to a tick like that of sessions.
    private void connections(Connections connections, int tickMillis) {
        SortedMap<Long, List<String>> expiries = new TreeMap<>();
        for (Connections.Row row : connections.rows()) {
            if (!row.session().equals(SessionId.NONE)) {
                expiries.computeIfAbsent((row.dueMillis() / tickMillis + 1) * tickMillis, ignored -> new ArrayList<>())
                        .add("ip: " + ConnectionLine.address(row) + " sessionId: " + row.session());
            }
        }
        line("Connections dump:");
        expiries("Connections", expiries);
    }

    private void expiries(String what, SortedMap<Long, ? extends List<?>> expiries) {
        int all = expiries.values().stream().mapToInt(List::size).sum();
        line(what + " Sets (" + expiries.size() + ")/(" + all + "):");
        expiries.forEach((millis, those) -> {
            line(those.size() + " expire at "
                    + INSTANT.format(Instant.ofEpochMilli(millis).atZone(ZoneId.systemDefault())) + ":");
            those.forEach(one -> line("\t" + one));
        });
    }

    private void line(String line) {
        text.append(line).append('\n');
    }
}
