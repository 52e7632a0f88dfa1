package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.Candidate;
import io.quorate.benchmark.load.Work;
import io.quorate.protocol.client.Request;
import java.util.List;
import java.util.stream.Stream;

/// What each client of a {@link Steady} workload asks for. Every client has a znode of its own, the parent, with all
/// that it touches below, and so reads what it wrote.
interface Traffic {
    String name();

    /// What must exist below the parent before.
    List<String> znodes(String parent);

    Work work(Place place);

    /// Whether its answers depend on what clients did before, so that {@link Candidate.Floor} cannot give them.
    default boolean needsTree() {
        return false;
    }

    /// How many requests of a client may be without a reply: some ask by what they were answered.
    default int mostInFlight() {
        return Integer.MAX_VALUE;
    }

    /// Where a client works.
    ///
    /// @param prefix of the names of all clients' parents, which end with the client's number
    /// @param client from 0 to `clients - 1`
    record Place(String prefix, int client, int clients) {
        String parent() {
            return parentOf(client);
        }

        String parentOf(int other) {
            return prefix + other;
        }
    }

    /// Deletes all below the parent but {@link #znodes}: no more and no less than there is.
    default Stream<Request> undo(Work work) {
        return Stream.empty();
    }
}
