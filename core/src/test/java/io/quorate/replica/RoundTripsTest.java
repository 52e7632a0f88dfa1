package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Requests;
import io.quorate.zab.quorum.TestConfigs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Counts the one-way network trips between servers that a request needs. They dominate the latency if the
/// servers are far apart.
final class RoundTripsTest {
    /// The last server is an observer, and the one before it leads.
    private static TestEnsemble connect(int voters, int server) {
        var ensemble = new TestEnsemble(TestConfigs.withObservers(voters, 1), 1);
        ensemble.startServing();
        ensemble.run(1000);
        ensemble.connectedClient("a", server);
        ensemble.run(100);
        return ensemble;
    }

    private static int tripsOf(Request request, TestEnsemble ensemble) {
        TestClient client = ensemble.clients.getFirst();
        int xid = client.send(request);
        return ensemble.tripsUntil(() -> client.replyTo(xid).isPresent(), 20);
    }

    @ParameterizedTest
    @CsvSource({"5, 5, 2", "5, 1, 4", "5, 6, 4"})
    void aWriteTakesOneRoundTripAtTheLeaderAndTwoElsewhere(int voters, int server, int trips) {
        TestEnsemble ensemble = connect(voters, server);
        assertThat(tripsOf(new Request.SetData("/", new byte[0], -1), ensemble)).isEqualTo(trips);
    }

    /// The leader confirms its leadership with a quorum. With three voters, the forwarding follower completes
    /// that quorum.
    @ParameterizedTest
    @CsvSource({"3, 3, 2", "3, 1, 2", "3, 4, 4", "5, 5, 2", "5, 1, 4", "5, 6, 4"})
    void aSyncTakesOneRoundTripToAQuorumAndOneToTheLeader(int voters, int server, int trips) {
        TestEnsemble ensemble = connect(voters, server);
        assertThat(tripsOf(Requests.sync("/"), ensemble)).isEqualTo(trips);
    }

    @Test
    void aReadTakesNoRoundTrip() {
        TestEnsemble ensemble = connect(3, 4);
        assertThat(tripsOf(Requests.exists("/", false), ensemble)).isZero();
    }

    /// All servers notice that the leader has crashed. Two rounds of votes, the connection, discovery and
    /// synchronization then take eight more trips, and no timeout.
    @Test
    void anElectionWaitsForNothingButMessages() {
        TestEnsemble ensemble = connect(5, 6);
        ensemble.crash(5);
        ensemble.servers.values().forEach(server -> server.post(new Event.PeerLost(new ServerId(5))));
        assertThat(ensemble.tripsUntil(() -> ensemble.leader() != null, 20)).isEqualTo(1 + 8);
    }
}
