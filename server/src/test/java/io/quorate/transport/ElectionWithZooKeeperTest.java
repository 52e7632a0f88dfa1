package io.quorate.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Loopback;
import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import io.quorate.replica.Event;
import io.quorate.transport.election.ElectionPort;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.server.quorum.Election;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeer.QuorumServer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An election between ZooKeeper's own code, in this JVM, and an `ElectionPort` for which the test votes. It
/// succeeds only if notifications flow in both directions, whichever side has to dial.
final class ElectionWithZooKeeperTest {
    private static final long SELF = 5;

    @ParameterizedTest
    @ValueSource(longs = {1, 9})
    void zooKeeperElectsALeaderThroughThisPort(long stock, @TempDir Path directory) throws Exception {
        Mailbox mailbox = new Mailbox();
        InetSocketAddress stockAddress = Loopback.vacant();
        try (ElectionPort port = RawPeer.port(SELF, mailbox, Loopback.ANY_PORT)) {
            InetSocketAddress own = Loopback.at(port.awaitBound());
            port.setMembers(Map.of(new ServerId(stock), List.of(stockAddress)));

            QuorumPeer peer = stockPeer(stock, stockAddress, own, directory);
            ExecutorService looking = Executors.newSingleThreadExecutor();
            try {
                peer.startLeaderElection();
                Election election = peer.getElectionAlg();
                CompletableFuture<org.apache.zookeeper.server.quorum.Vote> decided = new CompletableFuture<>();
                var _ = looking.submit(() -> decided.complete(election.lookForLeader()));

                // Vote for the candidate that ZooKeeper proposes.
                Event.NotificationReceived received = mailbox.nextNotification();
                assertThat(received.from()).isEqualTo(new ServerId(stock));
                assertThat(received.notification().state()).isEqualTo(ServerState.LOOKING);
                assertThat(received.notification().config()).contains("server." + stock + "=");
                Vote proposed = received.notification().vote();
                port.notify(
                        new ServerId(stock),
                        new ElectionNotification(
                                ServerState.LOOKING,
                                proposed,
                                2,
                                received.notification().config()));
                assertThat(decided.get(1, TimeUnit.MINUTES).getId()).isEqualTo(stock);
            } finally {
                peer.getElectionAlg().shutdown();
                looking.shutdownNow();
            }
        }
    }

    private static QuorumPeer stockPeer(
            long id, InetSocketAddress election, InetSocketAddress othersElection, Path directory) throws Exception {
        Map<Long, QuorumServer> servers = new HashMap<>();
        servers.put(id, new QuorumServer(id, Loopback.vacant(), election));
        servers.put(SELF, new QuorumServer(SELF, Loopback.vacant(), othersElection));
        int fastLeaderElection = 3;
        return new QuorumPeer(
                servers, directory.toFile(), directory.toFile(), 0, fastLeaderElection, id, 1000, 2, 2, 2);
    }
}
