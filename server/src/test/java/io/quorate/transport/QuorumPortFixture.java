package io.quorate.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Loopback;
import io.quorate.Opened;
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
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import org.junit.jupiter.api.AutoClose;

/// A leader's and a learner's port in one JVM. A test socket may play the other side for either of them.
public abstract class QuorumPortFixture {
    protected static final LinkId DIALED = new LinkId(-1);

    @AutoClose
    protected final Opened opened = new Opened();

    protected final Mailbox leaders = new Mailbox();
    protected final Mailbox learners = new Mailbox();
    private final SocketLoops loops = opened.add(new SocketLoops(1));
    protected final QuorumPort leader = port(leaders, Loopback.ANY_PORT);
    protected final QuorumPort learner = port(learners, Loopback.ANY_PORT);

    protected final QuorumPort port(Mailbox mailbox, InetSocketAddress address) {
        QuorumPort port = port(mailbox, new QuorumSettings(2 * 0xfffff, 256 << 20, 1000, 100));
        port.listenAt(List.of(address), List.of());
        return port;
    }

    protected final QuorumPort port(Mailbox mailbox, QuorumSettings settings) {
        return opened.add(new QuorumPort(
                loops, settings, PeerSecurity.NONE, mailbox, zxid -> new TreeReceiver(zxid, new TreeBuilder())));
    }

    /// Connects the learner, and returns the link that the leader has accepted.
    protected LinkId connect(LinkId dialed, InetSocketAddress... addresses) throws InterruptedException {
        learner.dial(dialed, List.of(addresses), Loopback.TIMEOUT_MILLIS);
        assertThat(learners.next(Event.LeaderConnected.class).link()).isEqualTo(dialed);
        LinkId accepted = leaders.next(Event.LearnerConnected.class).link();
        assertThat(accepted.value()).isPositive();
        return accepted;
    }

    /// Opens the leader's port, unless it is open.
    protected InetSocketAddress leadersAddress() {
        leader.acceptLearners(true);
        return Loopback.at(leader.learnersPort().orElseThrow());
    }

    protected Socket socketToLeader() throws IOException {
        return opened.add(Loopback.connect(leadersAddress().getPort()));
    }

    protected Socket socketToLearner(LinkId dialed) throws IOException, InterruptedException {
        ServerSocket server = opened.add(Loopback.listen());
        learner.dial(dialed, List.of(Loopback.at(server.getLocalPort())), Loopback.TIMEOUT_MILLIS);
        learners.next(Event.LeaderConnected.class);
        return opened.add(server.accept());
    }

    protected static void sendNow(QuorumPort port, LinkId link, PeerMessage... messages) {
        List.of(messages).forEach(message -> port.send(link, message));
        port.flush();
    }

    protected static byte[] encoded(PeerMessage... messages) {
        JuteWriter out = new JuteWriter();
        List.of(messages).forEach(message -> PeerCodec.write(message, out));
        return out.toByteArray();
    }
}
