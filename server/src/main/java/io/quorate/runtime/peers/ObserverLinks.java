package io.quorate.runtime.peers;

import io.quorate.admin.ServerStats;
import io.quorate.metrics.LearnerTimes;
import io.quorate.replica.Status;
import io.quorate.transport.quorum.LearnerConnection;
import io.quorate.transport.quorum.QuorumPort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The traffic statistics of the observers that are connected to this server.
public final class ObserverLinks {
    private final QuorumPort port;

    public ObserverLinks(QuorumPort port) {
        this.port = port;
    }

    /// Returns the synchronized observers, ordered by id.
    public List<ServerStats.Observer> synchronizedObservers(Status status) {
        List<ServerStats.Observer> observers = new ArrayList<>();
        status.learners().observing().forEach((link, server) -> {
            LearnerConnection connection = port.connection(link);
            if (connection != null) {
                observers.add(new ServerStats.Observer(
                        server,
                        connection.remote(),
                        connection.establishedMillis(),
                        connection.queued(),
                        connection.queuedBytes(),
                        connection.received(),
                        connection.sent(),
                        connection.requests(),
                        connection.lastZxid()));
            }
        });
        observers.sort(Comparator.comparing(ServerStats.Observer::server));
        return observers;
    }

    public LearnerTimes learnerTimes() {
        return port.learnerTimes();
    }

    public void reset(Status status) {
        status.learners().observing().keySet().forEach(port::resetTraffic);
    }
}
