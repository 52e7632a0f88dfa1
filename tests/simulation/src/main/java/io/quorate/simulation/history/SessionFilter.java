package io.quorate.simulation.history;

import io.quorate.model.SessionId;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/// Passes on only the connections that begin from now on. It ends one that is granted an unwanted session.
public final class SessionFilter implements Recorder {
    private final Recorder recorder;
    private final Predicate<SessionId> isWanted;

    // Never iterated, so hash order cannot affect a run.
    private final Set<Long> passed = new HashSet<>();

    public SessionFilter(Recorder recorder, Predicate<SessionId> isWanted) {
        this.recorder = recorder;
        this.isWanted = isWanted;
    }

    @Override
    public void record(ClientEvent entry) {
        if (entry instanceof ClientEvent.Connecting) {
            passed.add(entry.connection());
        }
        if (!passed.contains(entry.connection())) {
            return;
        }
        if (entry instanceof ClientEvent.Connected(long connection, long atNanos, var response)
                && !isWanted.test(response.session())) {
            passed.remove(connection);
            recorder.record(new ClientEvent.Lost(connection, atNanos));
        } else {
            recorder.record(entry);
        }
    }
}
