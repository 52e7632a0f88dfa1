package io.quorate.launch;

import io.quorate.command.Sentences;
import io.quorate.probe.RunningServer;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/// Reports what a change of leader meant for the clients of one server, based on its counters in `mntr`.
final class HoldReporter {
    private static final String KEPT = "held_connections_kept";
    private static final String CLOSED = "held_connections_closed";
    private static final String MILLIS = "sum_client_hold_time";

    /// A server may serve a moment before it counts.
    private static final int READINGS_PER_CHANGE = 3;

    /// Since the start of the server.
    private record Totals(long kept, long closed, long millis) {
        static final Totals NONE = new Totals(0, 0, 0);
    }

    private final int id;
    private Totals reported = Totals.NONE;
    private OptionalLong epoch = OptionalLong.empty();
    private int readingsLeft;

    HoldReporter(int id) {
        this.id = id;
    }

    /// The server's counters begin at zero again.
    void onStart() {
        reported = Totals.NONE;
    }

    /// A sentence, if the server has held clients since the last one.
    ///
    /// @param monitor sends `mntr`; used only after the server has joined a leader
    Optional<String> next(ServerStatus status, Supplier<RunningServer> monitor) {
        if (!status.epoch().equals(epoch)) {
            epoch = status.epoch();
            readingsLeft = READINGS_PER_CHANGE;
        }
        if (epoch.isEmpty() || readingsLeft == 0) {
            return Optional.empty();
        }
        readingsLeft--;
        RunningServer server = monitor.get();
        if (server.metric(KEPT).isEmpty()) {
            return Optional.empty();
        }
        Totals before = reported;
        reported = new Totals(count(server, KEPT), count(server, CLOSED), count(server, MILLIS));
        return sentence(
                reported.kept() - before.kept(),
                reported.closed() - before.closed(),
                reported.millis() - before.millis());
    }

    private static long count(RunningServer server, String metric) {
        return (long) server.metric(metric).orElse(0);
    }

    private Optional<String> sentence(long kept, long closed, long millis) {
        if (kept <= 0) {
            return closed <= 0
                    ? Optional.empty()
                    : Optional.of("Server " + id + " had to disconnect " + Sentences.count(closed, "client") + ".");
        }
        String clients = closed > 0
                ? kept + " of its " + (kept + closed) + " clients"
                : kept == 1 ? "its client" : "its " + kept + " clients";
        return Optional.of("Server " + id + " kept " + clients + "; " + (kept == 1 ? "it" : "they") + " waited "
                + millis + " ms.");
    }
}
