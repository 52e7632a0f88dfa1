package io.quorate.acceptance.storm;

import io.quorate.model.Zxid;
import io.quorate.simulation.history.ClientEvent;
import io.quorate.simulation.history.Recorder;
import java.util.ArrayList;
import java.util.List;

/// A thread-safe record of all requests and replies. A client records a request before sending it and a reply after
/// receiving it, so the recorded order is consistent with real time.
final class ClientHistory implements Recorder {
    private final List<ClientEvent> entries = new ArrayList<>();
    private Zxid newest = Zxid.ZERO;

    @Override
    public synchronized void record(ClientEvent entry) {
        entries.add(entry);
        if (entry instanceof ClientEvent.ReplyReceived answered) {
            newest = Zxid.max(newest, answered.reply().zxid());
        }
    }

    synchronized List<ClientEvent> entries() {
        return List.copyOf(entries);
    }

    /// The newest state that any client has seen.
    synchronized Zxid newest() {
        return newest;
    }
}
