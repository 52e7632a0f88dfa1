package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Candidate;
import io.quorate.benchmark.load.Work;
import io.quorate.protocol.client.Request;
import java.util.List;
import java.util.stream.Stream;

/// The requests of each client of a {@link Steady} workload. Every client works below its own parent znode, and so
/// reads only its own writes.
interface Traffic {
    String name();

    /// The znodes to create below the parent before the measurement.
    List<String> znodes(String parent);

    Work work(Place place);

    /// Whether the replies depend on earlier requests, so that {@link Candidate.Floor} cannot give them.
    default boolean needsTree() {
        return false;
    }

    /// The limit of requests in flight per client, for traffic in which a request depends on the previous reply.
    default int mostInFlight() {
        return Integer.MAX_VALUE;
    }

    /// The parent znode of a client.
    ///
    /// @param prefix the path of each parent without the client's number
    /// @param client from 0 to `clients - 1`
    record Place(String prefix, int client, int clients) {
        String parent() {
            return parentOf(client);
        }

        String parentOf(int other) {
            return prefix + other;
        }
    }

    /// Deletes exactly the znodes that `work` has created below the parent.
    default Stream<Request> undo(Work work) {
        return Stream.empty();
    }
}
