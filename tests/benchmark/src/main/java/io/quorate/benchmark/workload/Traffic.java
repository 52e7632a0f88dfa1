package io.quorate.benchmark.workload;

import io.quorate.benchmark.ensemble.ServerUnderTest;
import io.quorate.benchmark.etcd.EtcdCall;
import io.quorate.benchmark.load.RequestSource;
import io.quorate.protocol.client.Request;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The requests of each client of a {@link SteadyLoad} workload. Every client works below its own parent znode, and so
/// reads only its own writes.
interface Traffic {
    String name();

    /// The znodes to create below the parent before the measurement.
    default List<String> znodes(String parent) {
        return List.of();
    }

    RequestSource work(Place place);

    /// The same requests for etcd. Empty if etcd has no equivalent.
    default Optional<Iterator<EtcdCall>> etcdWork(Place place) {
        return Optional.empty();
    }

    /// Whether the replies depend on earlier requests, so that {@link ServerUnderTest.Floor} cannot give them.
    default boolean needsTree() {
        return false;
    }

    /// The limit of requests in flight per client, for traffic in which a request depends on the previous reply.
    default int maxInFlight() {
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
    default Stream<Request> undo(RequestSource work) {
        return Stream.empty();
    }
}
