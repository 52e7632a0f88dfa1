package io.quorate.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Loopback;
import io.quorate.model.Zxid;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.peer.PeerCodec;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.runtime.disk.TreeReceiver;
import io.quorate.transport.quorum.QuorumPort;
import io.quorate.transport.quorum.QuorumSettings;
import io.quorate.tree.TreeBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The events that the replica gets while a peer is slow to transfer a message. A test socket plays the peer.
final class SlowLinkTest {
    private static final LinkId DIALED = new LinkId(-1);

    private final Mailbox mailbox = new Mailbox();
    private final SocketLoops loops = new SocketLoops(1);
    private final QuorumPort port = new QuorumPort(
            loops,
            QuorumSettings.listeningOn(Loopback.ANY_PORT),
            PeerSecurity.NONE,
            mailbox,
            zxid -> new TreeReceiver(zxid, new TreeBuilder()));

    @AfterEach
    void close() {
        port.close();
        loops.close();
    }

    private static byte[] encoded(PeerMessage message) {
        JuteWriter out = new JuteWriter();
        PeerCodec.write(message, out);
        return out.toByteArray();
    }

    @Test
    void partOfAPacketOrOfASnapshotIsASignOfLife() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port.dial(DIALED, List.of((InetSocketAddress) server.getLocalSocketAddress()), 20_000);
            try (Socket leader = server.accept()) {
                mailbox.next(Event.LeaderConnected.class);
                byte[] snap = encoded(new PeerMessage.Snap(new Zxid(1)));
                leader.getOutputStream().write(snap, 0, snap.length - 1);
                assertThat(mailbox.next(Event.TransferProgress.class).link()).isEqualTo(DIALED);

                leader.getOutputStream().write(snap, snap.length - 1, 1);
                mailbox.next(Event.FromLeader.class);
                sendSessionsUntilNoticed(leader);
            }
        }
    }

    /// Progress events are rate-limited, so the next one takes several writes.
    private void sendSessionsUntilNoticed(Socket leader) throws IOException, InterruptedException {
        JuteWriter out = new JuteWriter();
        out.writeInt(Integer.MAX_VALUE);
        long session = 0;
        Event next = null;
        while (next == null) {
            out.writeLong(++session);
            out.writeInt(4000);
            leader.getOutputStream().write(out.toByteArray());
            out.reset();
            next = mailbox.nextIfAny(5);
        }
        assertThat(next).isEqualTo(new Event.TransferProgress(DIALED));
    }

    /// The OS buffers megabytes even for a stopped process, but only a live process reads them.
    @Test
    void readingQueuedOutputIsASignOfLife() throws Exception {
        port.acceptLearners(true);
        try (Socket learner = new Socket()) {
            learner.setReceiveBufferSize(4096);
            learner.connect(Loopback.at(port.learnersPort().orElseThrow()));
            LinkId link = mailbox.next(Event.LearnerConnected.class).link();
            port.send(link, new PeerMessage.LeaderInfo(1, PeerCodec.PROTOCOL_VERSION));
            port.flush();
            PeerMessage large = new PeerMessage.NewLeader(new Zxid(1), "x".repeat(32 << 20));
            port.send(link, large);
            port.flush();

            InputStream in = learner.getInputStream();
            byte[] some = new byte[64 << 10];
            Event next = null;
            while (next == null) {
                assertThat(in.read(some)).isPositive();
                next = mailbox.nextIfAny();
            }
            assertThat(next).isEqualTo(new Event.TransferProgress(link));
        }
    }

    @Test
    void anImmediateWriteIsNoSignOfLife() throws Exception {
        port.acceptLearners(true);
        try (Socket learner = Loopback.connect(port.learnersPort().orElseThrow())) {
            LinkId link = mailbox.next(Event.LearnerConnected.class).link();
            byte[] ping = encoded(new PeerMessage.LeaderPing(new Zxid(1)));
            for (int i = 0; i < 100; i++) {
                port.send(link, new PeerMessage.LeaderPing(new Zxid(1)));
                port.flush();
                learner.getInputStream().readNBytes(ping.length);
            }
            port.drop(link);
            mailbox.next(Event.LinkLost.class);
        }
    }
}
