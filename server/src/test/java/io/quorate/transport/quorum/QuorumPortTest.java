package io.quorate.transport.quorum;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.CapturedLog;
import io.quorate.Loopback;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import io.quorate.metrics.LearnerTimes;
import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.model.ServerId;
import io.quorate.model.SessionId;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteReader;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.peer.PeerCodec;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.protocol.peer.SnapshotPart;
import io.quorate.protocol.snapshot.SnapshotEncoder;
import io.quorate.protocol.txn.LoggedTxn;
import io.quorate.protocol.txn.Txn;
import io.quorate.protocol.txn.TxnCodec;
import io.quorate.protocol.txn.TxnHeader;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.transport.QuorumPortFixture;
import io.quorate.tree.Tree;
import java.io.DataInputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class QuorumPortTest extends QuorumPortFixture {
    private static final PeerMessage.FromLearner LEARNER_INFO =
            new PeerMessage.LearnerInfo(false, 3, new ServerId(2), PeerCodec.PROTOCOL_VERSION, 0);

    @Test
    void leaderAndLearnerTalk() throws Exception {
        LinkId accepted = connect(DIALED, leadersAddress());
        sendNow(learner, DIALED, LEARNER_INFO);
        assertThat(leaders.next(Event.FromLearner.class)).isEqualTo(new Event.FromLearner(accepted, LEARNER_INFO));

        leader.send(accepted, new PeerMessage.LeaderInfo(4, PeerCodec.PROTOCOL_VERSION));
        leader.send(accepted, new PeerMessage.Diff(new Zxid(7)));
        leader.flush();
        assertThat(learners.next(Event.FromLeader.class).message())
                .isEqualTo(new PeerMessage.LeaderInfo(4, PeerCodec.PROTOCOL_VERSION));
        assertThat(learners.next(Event.FromLeader.class).message()).isEqualTo(new PeerMessage.Diff(new Zxid(7)));

        learner.send(DIALED, new PeerMessage.AckEpoch(new Zxid(7), OptionalLong.empty()));
        learner.send(DIALED, new PeerMessage.LearnerPing(Zxid.ZERO, Map.of(new SessionId(5), 4000)));
        learner.flush();
        leaders.next(Event.FromLearner.class);
        assertThat(leaders.next(Event.FromLearner.class).message())
                .isEqualTo(new PeerMessage.LearnerPing(Zxid.ZERO, Map.of(new SessionId(5), 4000)));
    }

    @Test
    void aBroadcastReachesAllLearners() throws Exception {
        LinkId first = connect(DIALED, leadersAddress());
        LinkId second = connect(new LinkId(-2), leadersAddress());
        List<PeerMessage.FromLeader> sent =
                List.of(new PeerMessage.Commit(Zxid.of(1, 1)), new PeerMessage.NewLeader(new Zxid(9), "config"));
        for (PeerMessage.FromLeader message : sent) {
            leader.send(first, message);
            leader.send(second, message);
        }
        sendNow(leader, first, new PeerMessage.UpToDate());

        List<Event> received = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            received.add(learners.next(Event.FromLeader.class));
        }
        assertThat(received)
                .containsSubsequence(
                        new Event.FromLeader(DIALED, sent.getFirst()),
                        new Event.FromLeader(DIALED, sent.getLast()),
                        new Event.FromLeader(DIALED, new PeerMessage.UpToDate()))
                .containsSubsequence(
                        new Event.FromLeader(new LinkId(-2), sent.getFirst()),
                        new Event.FromLeader(new LinkId(-2), sent.getLast()));
    }

    @Test
    void latenciesAreRecordedPerLearner() throws Exception {
        LinkId accepted = connect(DIALED, leadersAddress());
        sendNow(learner, DIALED, LEARNER_INFO);
        leaders.next(Event.FromLearner.class);
        TxnHeader header = new TxnHeader(new SessionId(1), 1, Zxid.of(1, 1), 0);
        LoggedTxn txn = TxnCodec.toLogged(header, new Txn.CreateSession(4000), null);
        sendNow(leader, accepted, new PeerMessage.Proposal(txn));
        learners.next(Event.FromLeader.class);
        sendNow(learner, DIALED, new PeerMessage.Ack(Zxid.of(1, 1)));
        leaders.next(Event.FromLearner.class);

        LearnerTimes times = leader.learnerTimes();
        assertThat(times.acks())
                .hasEntrySatisfying("2", acks -> assertThat(acks.count()).isOne());
        assertThat(times.sendTimes())
                .hasEntrySatisfying("2", waits -> assertThat(waits.count()).isOne());
        assertThat(times.queuedPackets()).containsOnlyKeys("2");
    }

    @Test
    void aCommitIsSentWithoutAFollowingProposal() throws Exception {
        LinkId accepted = connect(DIALED, leadersAddress());
        for (int counter = 1; counter <= 3; counter++) {
            PeerMessage commit = new PeerMessage.Commit(Zxid.of(1, counter));
            sendNow(leader, accepted, commit);
            assertThat(learners.next(Event.FromLeader.class).message()).isEqualTo(commit);
        }
    }

    @Test
    void aClosedLinkIsReportedOnceOnBothSides() throws Exception {
        LinkId accepted = connect(DIALED, leadersAddress());
        learner.drop(DIALED);
        assertThat(learners.next(Event.LinkLost.class).link()).isEqualTo(DIALED);
        assertThat(leaders.next(Event.LinkLost.class).link()).isEqualTo(accepted);
        learner.drop(DIALED);
        leader.drop(accepted);
        sendNow(leader, accepted, new PeerMessage.UpToDate());
        opened.close();
        assertThat(learners.nextIfAny()).isNull();
        assertThat(leaders.nextIfAny()).isNull();
    }

    @Test
    void messagesBeforeADropAreSent() throws Exception {
        LinkId accepted = connect(DIALED, leadersAddress());
        PeerMessage commit = new PeerMessage.Commit(Zxid.of(1, 1));
        sendNow(leader, accepted, new PeerMessage.UpToDate());
        leader.send(accepted, commit);
        leader.drop(accepted);
        assertThat(learners.next(Event.FromLeader.class).message()).isInstanceOf(PeerMessage.UpToDate.class);
        assertThat(learners.next(Event.FromLeader.class).message()).isEqualTo(commit);
        learners.next(Event.LinkLost.class);
    }

    /// The dial ends at its timeout, or after its last attempt.
    @ParameterizedTest
    @ValueSource(ints = {1, 60_000})
    void anUnansweredDialIsALostLink(int timeoutMillis) throws Exception {
        learner.dial(DIALED, List.of(Loopback.vacant()), timeoutMillis);
        assertThat(learners.next(Event.LinkLost.class).link()).isEqualTo(DIALED);
        opened.close();
        assertThat(learners.nextIfAny()).isNull();
    }

    @Test
    void aCanceledDialIsALostLink() throws Exception {
        learner.dial(DIALED, List.of(Loopback.vacant()), 60_000);
        learner.drop(DIALED);
        assertThat(learners.next(Event.LinkLost.class).link()).isEqualTo(DIALED);
        opened.close();
        assertThat(learners.nextIfAny()).isNull();
    }

    @Test
    void oneAddressThatAnswersIsEnough() throws Exception {
        InetSocketAddress named =
                InetSocketAddress.createUnresolved("localhost", leadersAddress().getPort());
        connect(DIALED, Loopback.vacant(), named);
    }

    @Test
    void learnersAreAcceptedAtEveryAddress() throws Exception {
        List<InetSocketAddress> addresses =
                List.of(Loopback.vacant(), new InetSocketAddress(Loopback.second(), Ports.reserve()));
        QuorumPort several = leaderWith(addresses, List.of(), 1 << 20);
        several.acceptLearners(true);
        for (int i = 0; i < addresses.size(); i++) {
            connect(new LinkId(-10 - i), addresses.get(i));
        }
        several.acceptLearners(false);
        assertThat(several.learnersPort()).isEmpty();
    }

    @Test
    void portThatIsTakenIsOpenedWhenItIsFree() throws Exception {
        QuorumPort patient;
        InetSocketAddress address = Loopback.vacant();
        try (ServerSocket _ = new ServerSocket(address.getPort(), 1, address.getAddress())) {
            patient = port(leaders, address);
            patient.acceptLearners(true);
            assertThat(patient.learnersPort()).isEmpty();
        }
        Eventually.holds("the port is open", () -> patient.learnersPort().isPresent());
        connect(DIALED, address);
    }

    @Test
    void aLearnerThatIsFasterThanTheWinnerKeepsItsConnection() throws Exception {
        InetSocketAddress address = Loopback.vacant();
        QuorumPort winner = port(leaders, address);
        winner.expectLearners(true);
        learner.dial(DIALED, List.of(address), Loopback.TIMEOUT_MILLIS);
        learners.next(Event.LeaderConnected.class);
        var info = new PeerMessage.LearnerInfo(false, 0, new ServerId(1), 0x10000, 0);
        learner.send(DIALED, info);
        learner.flush();

        winner.acceptLearners(true);

        leaders.next(Event.LearnerConnected.class);
        assertThat(leaders.next(Event.FromLearner.class).message()).isEqualTo(info);
    }

    @Test
    void aServerThatFollowsDropsWaitingLearnersAndReleasesThePort() throws Exception {
        InetSocketAddress address = Loopback.vacant();
        QuorumPort loser = port(leaders, address);
        loser.expectLearners(true);
        learner.dial(DIALED, List.of(address), Loopback.TIMEOUT_MILLIS);
        learners.next(Event.LeaderConnected.class);

        loser.expectLearners(false);

        assertThat(learners.next(Event.LinkLost.class).link()).isEqualTo(DIALED);
        opened.add(new ServerSocket(address.getPort(), 1, address.getAddress()));
    }

    @Test
    @Tag("long")
    void aLearnerDoesNotWaitLongForAServerThatKeepsLooking() throws Exception {
        InetSocketAddress address = Loopback.vacant();
        port(leaders, address).expectLearners(true);

        learner.dial(DIALED, List.of(address), Loopback.TIMEOUT_MILLIS);

        learners.next(Event.LeaderConnected.class);
        assertThat(learners.next(Event.LinkLost.class).link()).isEqualTo(DIALED);
    }

    @Test
    void closingThePortDropsAllLearners() throws Exception {
        LinkId accepted = connect(DIALED, leadersAddress());
        leader.acceptLearners(false);
        assertThat(leaders.next(Event.LinkLost.class).link()).isEqualTo(accepted);
        learners.next(Event.LinkLost.class);
        assertThat(leader.learnersPort()).isEmpty();
        leader.acceptLearners(true);
        assertThat(leader.learnersPort()).isPresent();
    }

    @Test
    void closingThePortReleasesItAtOnce() throws Exception {
        QuorumPort port = port(leaders, Loopback.vacant());
        port.acceptLearners(true);
        int number = port.learnersPort().orElseThrow();
        port.acceptLearners(false);
        ServerSocket other = opened.add(new ServerSocket(number, 1, InetAddress.getLoopbackAddress()));
        assertThat(other.getLocalPort()).isEqualTo(number);
    }

    // ---- bytes

    @Test
    void packetsMayArriveByteByByte() throws Exception {
        try (Socket socket = socketToLeader()) {
            for (byte one :
                    encoded(LEARNER_INFO, new PeerMessage.LearnerPing(Zxid.ZERO, Map.of(new SessionId(5), 4000)))) {
                socket.getOutputStream().write(one);
            }
            leaders.next(Event.LearnerConnected.class);
            assertThat(leaders.next(Event.FromLearner.class).message()).isEqualTo(LEARNER_INFO);
            assertThat(leaders.next(Event.FromLearner.class).message()).isInstanceOf(PeerMessage.LearnerPing.class);
        }
        leaders.next(Event.LinkLost.class);
    }

    /// Consecutive ACKs of txns may be merged. The ACK of an epoch's start means something else, and is kept.
    @Test
    void theLastOfSeveralAcknowledgementsIsNeverLeftOut() throws Exception {
        Socket socket = socketToLeader();
        JuteWriter out = new JuteWriter();
        PeerCodec.write(new PeerMessage.Ack(Zxid.startOf(1)), out);
        for (int counter = 1; counter <= 3; counter++) {
            PeerCodec.write(new PeerMessage.Ack(Zxid.of(1, counter)), out);
        }
        PeerCodec.write(new PeerMessage.LearnerPing(Zxid.ZERO, Map.of()), out);
        PeerCodec.write(new PeerMessage.Ack(Zxid.of(1, 4)), out);
        socket.getOutputStream().write(out.toByteArray());
        leaders.next(Event.LearnerConnected.class);
        List<PeerMessage> received = new ArrayList<>();
        while (!received.contains(new PeerMessage.Ack(Zxid.of(1, 4)))) {
            received.add(leaders.next(Event.FromLearner.class).message());
        }
        assertThat(received)
                .startsWith(new PeerMessage.Ack(Zxid.startOf(1)))
                .containsSubsequence(
                        new PeerMessage.Ack(Zxid.of(1, 3)), new PeerMessage.LearnerPing(Zxid.ZERO, Map.of()));
    }

    @Test
    void anOversizedPacketClosesOnlyItsOwnLink() throws Exception {
        LinkId accepted = connect(DIALED, leadersAddress());
        try (CapturedLog log = new CapturedLog(QuorumPort.class.getName());
                Socket socket = socketToLeader()) {
            LinkId bad = leaders.next(Event.LearnerConnected.class).link();
            JuteWriter out = new JuteWriter();
            out.writeInt(11);
            out.writeLong(0);
            out.writeInt(Integer.MAX_VALUE);
            socket.getOutputStream().write(out.toByteArray());
            assertThat(leaders.next(Event.LinkLost.class).link()).isEqualTo(bad);
            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .contains("[WARN]", "2147483647 bytes", "2097150", "jute.maxbuffer");
            assertThat(socket.getInputStream().read()).isNegative();
        }
        sendNow(learner, DIALED, LEARNER_INFO);
        assertThat(leaders.next(Event.FromLearner.class).link()).isEqualTo(accepted);
    }

    @Test
    void observersUseASeparatePort() throws Exception {
        InetSocketAddress own = Loopback.vacant();
        QuorumPort master = leaderWith(List.of(Loopback.ANY_PORT), List.of(own), 1 << 20);
        master.acceptObservers(true);
        assertThat(master.learnersPort()).isEmpty();
        LinkId accepted = connect(DIALED, own);

        master.acceptObservers(false);
        assertThat(leaders.next(Event.LinkLost.class).link()).isEqualTo(accepted);
        master.acceptLearners(true);
        assertThat(master.learnersPort()).isPresent();
        learner.dial(new LinkId(-2), List.of(own), Loopback.TIMEOUT_MILLIS);
        assertThat(learners.next(Event.LinkLost.class).link()).isEqualTo(DIALED);
        assertThat(learners.next(Event.LinkLost.class).link()).isEqualTo(new LinkId(-2));
    }

    @Test
    void peerThatDoesNotReadIsDropped() throws Exception {
        QuorumPort strict = leaderWith(List.of(Loopback.ANY_PORT), List.of(), 1 << 20);
        strict.acceptLearners(true);
        opened.add(Loopback.connect(strict.learnersPort().orElseThrow()));
        LinkId link = leaders.next(Event.LearnerConnected.class).link();
        PeerMessage large = new PeerMessage.NewLeader(new Zxid(1), "x".repeat(1 << 20));
        for (int i = 0; i < 64; i++) {
            sendNow(strict, link, large);
        }
        assertThat(leaders.next(Event.LinkLost.class).link()).isEqualTo(link);
    }

    /// Several slow peers together must not exceed the memory limit.
    @Test
    void slowPeersAreDroppedAtTheSharedOutputLimit() throws Exception {
        QuorumPort strict = leaderWith(List.of(Loopback.ANY_PORT), List.of(), 64 << 20);
        strict.acceptLearners(true);
        int port = strict.learnersPort().orElseThrow();
        opened.add(Loopback.connect(port));
        opened.add(Loopback.connect(port));
        Socket fast = opened.add(Loopback.connect(port));
        List<LinkId> links = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            links.add(leaders.next(Event.LearnerConnected.class).link());
        }
        LinkId reading = links.removeLast();
        PeerMessage large = new PeerMessage.NewLeader(new Zxid(1), "x".repeat(1 << 20));
        // Each link alone stays below the limit.
        for (int i = 0; i < 60; i++) {
            links.forEach(link -> strict.send(link, large));
            strict.flush();
        }
        assertThat(leaders.next(Event.LinkLost.class).link()).isIn(links);
        sendNow(strict, reading, LEARNER_INFO);
        assertThat(fast.getInputStream().read()).isNotNegative();
    }

    // ---- snapshots

    @Test
    void snapshotArrivesInItsPlaceAmongMessages() throws Exception {
        Tree tree = largeTree();
        LinkId accepted = connect(DIALED, leadersAddress());
        leader.send(accepted, new PeerMessage.LeaderInfo(4, PeerCodec.PROTOCOL_VERSION));
        leader.send(accepted, new PeerMessage.Snap(tree.zxid()));
        leader.sendSnapshot(accepted, tree, SnapshotPart.NONE);
        leader.send(accepted, new PeerMessage.NewLeader(new Zxid(9), "config"));
        leader.flush();
        sendNow(leader, accepted, new PeerMessage.UpToDate());

        assertThat(learners.next(Event.FromLeader.class).message()).isInstanceOf(PeerMessage.LeaderInfo.class);
        assertThat(learners.next(Event.FromLeader.class).message()).isEqualTo(new PeerMessage.Snap(tree.zxid()));
        Event.SnapshotReceived received = learners.next(Event.SnapshotReceived.class);
        assertThat(received.link()).isEqualTo(DIALED);
        assertThat(received.tree().contentEquals(tree)).isTrue();
        assertThat(learners.next(Event.FromLeader.class).message())
                .isEqualTo(new PeerMessage.NewLeader(new Zxid(9), "config"));
        assertThat(learners.next(Event.FromLeader.class).message()).isInstanceOf(PeerMessage.UpToDate.class);
    }

    @Test
    void snapshotMayBeFollowedByAnother() throws Exception {
        Tree tree = Tree.initial();
        LinkId accepted = connect(DIALED, leadersAddress());
        for (int i = 0; i < 3; i++) {
            leader.send(accepted, new PeerMessage.Snap(tree.zxid()));
            leader.sendSnapshot(accepted, tree, SnapshotPart.NONE);
        }
        sendNow(leader, accepted, new PeerMessage.UpToDate());
        for (int i = 0; i < 3; i++) {
            learners.next(Event.FromLeader.class);
            learners.next(Event.SnapshotReceived.class);
        }
        assertThat(learners.next(Event.FromLeader.class).message()).isInstanceOf(PeerMessage.UpToDate.class);
    }

    @Test
    void anInterruptedSnapshotIsResumedOnTheNextLink() throws Exception {
        Tree tree = largeTree();
        try (Socket socket = socketToLearner(new LinkId(-99))) {
            JuteWriter out = new JuteWriter();
            PeerCodec.write(new PeerMessage.Snap(tree.zxid()), out);
            int packetBytes = out.size();
            SnapshotEncoder.forStream(tree).forEachRemaining(out::writeBytes);
            socket.getOutputStream().write(out.buffer(), 0, packetBytes + 3_000_001);
        }
        learners.next(Event.FromLeader.class);
        learners.next(Event.LinkLost.class);

        LinkId accepted = connect(DIALED, leadersAddress());
        sendNow(learner, DIALED, new PeerMessage.AckEpoch(Zxid.ZERO, OptionalLong.empty()));
        SnapshotPart held =
                ((PeerMessage.AckEpoch) leaders.next(Event.FromLearner.class).message()).received();
        assertThat(held.bytes()).isEqualTo(3_000_001);

        leader.send(accepted, new PeerMessage.Snap(tree.zxid(), held));
        leader.sendSnapshot(accepted, tree, held);
        leader.flush();
        learners.next(Event.FromLeader.class);
        Event.SnapshotReceived received = learners.next(Event.SnapshotReceived.class);
        assertThat(received.link()).isEqualTo(DIALED);
        assertThat(received.tree().contentEquals(tree)).isTrue();
    }

    @Test
    void damagedSnapshotLosesTheLink() throws Exception {
        Socket socket = socketToLearner(DIALED);
        JuteWriter out = new JuteWriter();
        PeerCodec.write(new PeerMessage.Snap(new Zxid(1)), out);
        out.writeInt(-7);
        socket.getOutputStream().write(out.toByteArray());
        learners.next(Event.FromLeader.class);
        learners.next(Event.LinkLost.class);
    }

    @Test
    void learnerThatLeavesInTheMiddleOfASnapshotIsLost() throws Exception {
        Tree tree = largeTree();
        LinkId link;
        try (Socket socket = socketToLeader()) {
            link = leaders.next(Event.LearnerConnected.class).link();
            leader.send(link, new PeerMessage.Snap(tree.zxid()));
            leader.sendSnapshot(link, tree, SnapshotPart.NONE);
            leader.send(link, new PeerMessage.UpToDate());
            leader.flush();
            new DataInputStream(socket.getInputStream()).readFully(new byte[100_000]);
        }
        assertThat(leaders.next(Event.LinkLost.class).link()).isEqualTo(link);
    }

    /// Some megabytes of znodes.
    static Tree largeTree() {
        Tree tree = Tree.initial();
        for (int i = 1; i <= 8_000; i++) {
            TxnHeader header = new TxnHeader(new SessionId(1), i, new Zxid(i), 1_000L * i);
            byte[] data = new byte[1_000];
            data[i % data.length] = 1;
            tree = tree.apply(header, new Txn.Create(OpCode.CREATE, "/znode-" + i, data, Acl.OPEN, false, i, 0))
                    .tree();
        }
        return tree;
    }

    private QuorumPort leaderWith(
            List<InetSocketAddress> listen, List<InetSocketAddress> forObservers, long maxOutboundBytes) {
        QuorumPort port = port(leaders, new QuorumSettings(JuteReader.MAX_BUFFER_BYTES, maxOutboundBytes, 10, 100));
        port.listenAt(listen, forObservers);
        return port;
    }
}
