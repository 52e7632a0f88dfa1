package io.quorate.transport;

import static io.quorate.transport.RawPeer.notification;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.Loopback;
import io.quorate.harness.Eventually;
import io.quorate.model.ServerId;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.transport.election.ElectionPort;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Addresses that can be bound only later, and servers whose addresses change at runtime.
final class MovingPortsTest extends QuorumPortFixture {
    private static final InetSocketAddress UNKNOWN = InetSocketAddress.createUnresolved("no-such-host.invalid", 3888);

    @Test
    void oneAddressIsEnoughToBeginWith() throws Exception {
        Mailbox mailbox = new Mailbox();
        InetSocketAddress late = Loopback.vacant();
        InetSocketAddress early = Loopback.vacant();
        try (ServerSocket _ = new ServerSocket(late.getPort(), 1, late.getAddress())) {
            ElectionPort two = opened.add(RawPeer.port(2, mailbox, UNKNOWN, late, early));
            assertThat(two.awaitBound()).isEqualTo(early.getPort());
            assertReachable(mailbox, early);
        }
        assertReachable(mailbox, late);
    }

    /// Covers both a peer whose connection is kept, and one that is dialed back.
    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void aMovedServerIsReachedAtItsNewAddress(long id) throws Exception {
        Mailbox mailbox = new Mailbox();
        Mailbox others = new Mailbox();
        InetSocketAddress before = Loopback.vacant();
        InetSocketAddress after = Loopback.vacant();
        InetSocketAddress there = Loopback.vacant();
        ElectionPort two = started(2, before, mailbox);
        ElectionPort other = started(id, there, others);
        two.setMembers(Map.of(new ServerId(id), List.of(there)));
        other.setMembers(Map.of(new ServerId(2), List.of(before)));
        other.notify(new ServerId(2), notification(1));
        assertThat(mailbox.nextNotification().notification()).isEqualTo(notification(1));

        RawPeer.listenAt(two, after);
        assertThat(Loopback.accepts(before.getPort())).isFalse();
        other.setMembers(Map.of(new ServerId(2), List.of(after)));
        other.notify(new ServerId(2), notification(2));
        Event.NotificationReceived received;
        do {
            // The last notification may be resent on a new connection.
            received = mailbox.nextNotification();
        } while (received.notification().equals(notification(1)));
        assertThat(received.notification()).isEqualTo(notification(2));
    }

    /// The server was down during the reconfiguration that changed its own and its peer's address.
    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void aServerThatMissedItsMoveIsReachedAtItsOldAddress(long id) throws Exception {
        InetSocketAddress before = Loopback.vacant();
        ElectionPort two = started(2, Loopback.vacant(), new Mailbox());
        two.setMembers(Map.of(new ServerId(id), List.of(before)));
        two.notify(new ServerId(id), notification(5));
        two.setMembers(Map.of(new ServerId(id), List.of(Loopback.vacant())));
        RawPeer.listenAt(two, Loopback.vacant());

        Mailbox mailbox = new Mailbox();
        ElectionPort back = started(id, before, mailbox);
        back.setMembers(Map.of(new ServerId(2), List.of(Loopback.vacant())));
        assertThat(mailbox.nextNotification().notification()).isEqualTo(notification(5));
    }

    /// Each server must release its port before the other can bind it.
    @Test
    void twoServersExchangeTheirPorts() throws Exception {
        Mailbox ones = new Mailbox();
        Mailbox twos = new Mailbox();
        InetSocketAddress first = Loopback.vacant();
        InetSocketAddress second = Loopback.vacant();
        ElectionPort one = started(1, first, ones);
        ElectionPort two = started(2, second, twos);
        RawPeer.listenAt(one, second);
        RawPeer.listenAt(two, first);
        assertReachable(ones, second);
        assertReachable(twos, first);
    }

    @Test
    void learnersStayWhenTheirLeaderMoves() throws Exception {
        InetSocketAddress before = Loopback.vacant();
        InetSocketAddress after = Loopback.vacant();
        leader.listenAt(List.of(before), List.of());
        leader.acceptLearners(true);
        connect(new LinkId(-1), before);

        leader.listenAt(List.of(after), List.of());
        assertThat(Loopback.accepts(before.getPort())).isFalse();
        connect(new LinkId(-2), after);

        leader.acceptLearners(false);
        assertThat(Loopback.accepts(after.getPort())).isFalse();
        leader.listenAt(List.of(before), List.of());
        assertThat(Loopback.accepts(before.getPort()))
                .as("learners are not accepted")
                .isFalse();
    }

    // ---- helpers

    private ElectionPort started(long id, InetSocketAddress address, Mailbox mailbox) {
        ElectionPort port = opened.add(RawPeer.port(id, mailbox, address));
        int _ = port.awaitBound();
        return port;
    }

    /// Checks that a new peer reaches the owner of `mailbox` at `address`, retrying until the port is open.
    private static void assertReachable(Mailbox mailbox, InetSocketAddress address) throws Exception {
        long stranger = 10L + address.getPort();
        Eventually.holds("the port is open", () -> Loopback.accepts(address.getPort()));
        try (RawPeer peer = new RawPeer(address.getPort())) {
            peer.send(RawPeer.hello(stranger), RawPeer.framed(notification(stranger)));
            assertThat(mailbox.nextNotification().from()).isEqualTo(new ServerId(stranger));
        }
    }
}
