package io.quorate.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.Zxid;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.peer.PeerCodec;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/// The events that the replica gets while a peer is slow to transfer a message. A test socket plays the peer.
final class SlowLinkTest extends QuorumPortFixture {

    @Test
    void partOfAPacketOrOfASnapshotIsASignOfLife() throws Exception {
        Socket socket = socketToLearner(DIALED);
        byte[] snap = encoded(new PeerMessage.Snap(new Zxid(1)));
        socket.getOutputStream().write(snap, 0, snap.length - 1);
        assertThat(learners.next(Event.TransferProgress.class).link()).isEqualTo(DIALED);

        socket.getOutputStream().write(snap, snap.length - 1, 1);
        learners.next(Event.FromLeader.class);
        sendSessionsUntilNoticed(socket);
    }

    /// Progress events are rate-limited, so the next one takes several writes.
    private void sendSessionsUntilNoticed(Socket socket) throws IOException, InterruptedException {
        JuteWriter out = new JuteWriter();
        out.writeInt(Integer.MAX_VALUE);
        long session = 0;
        Event next = null;
        while (next == null) {
            out.writeLong(++session);
            out.writeInt(4000);
            socket.getOutputStream().write(out.toByteArray());
            out.reset();
            next = learners.nextIfAny(5);
        }
        assertThat(next).isEqualTo(new Event.TransferProgress(DIALED));
    }

    /// The OS buffers megabytes even for a stopped process, but only a live process reads them.
    @Test
    void readingQueuedOutputIsASignOfLife() throws Exception {
        try (Socket socket = new Socket()) {
            socket.setReceiveBufferSize(4096);
            socket.connect(leadersAddress());
            LinkId link = leaders.next(Event.LearnerConnected.class).link();
            sendNow(leader, link, new PeerMessage.LeaderInfo(1, PeerCodec.PROTOCOL_VERSION));
            PeerMessage large = new PeerMessage.NewLeader(new Zxid(1), "x".repeat(32 << 20));
            sendNow(leader, link, large);

            InputStream in = socket.getInputStream();
            byte[] some = new byte[64 << 10];
            Event next = null;
            while (next == null) {
                assertThat(in.read(some)).isPositive();
                next = leaders.nextIfAny();
            }
            assertThat(next).isEqualTo(new Event.TransferProgress(link));
        }
    }

    /// The TLS handshakes of reconnecting clients occupy the virtual threads in this way.
    @Test
    void aDialDoesNotWaitForVirtualThreads() throws Exception {
        var address = leadersAddress();
        var isDone = new AtomicBoolean();
        try {
            for (int i = 0; i < 4 * Runtime.getRuntime().availableProcessors(); i++) {
                Thread.startVirtualThread(() -> {
                    while (!isDone.get()) {
                        Thread.onSpinWait();
                    }
                });
            }
            assertThat(connect(DIALED, address).value()).isPositive();
        } finally {
            isDone.set(true);
        }
    }

    @Test
    void anImmediateWriteIsNoSignOfLife() throws Exception {
        try (Socket socket = socketToLeader()) {
            LinkId link = leaders.next(Event.LearnerConnected.class).link();
            byte[] ping = encoded(new PeerMessage.LeaderPing(new Zxid(1)));
            for (int i = 0; i < 100; i++) {
                sendNow(leader, link, new PeerMessage.LeaderPing(new Zxid(1)));
                socket.getInputStream().readNBytes(ping.length);
            }
            leader.drop(link);
            leaders.next(Event.LinkLost.class);
        }
    }
}
