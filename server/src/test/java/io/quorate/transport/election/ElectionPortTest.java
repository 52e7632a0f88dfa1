package io.quorate.transport.election;

import static io.quorate.transport.RawPeer.notification;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.CapturedLog;
import io.quorate.Loopback;
import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ElectionCodec;
import io.quorate.replica.Event;
import io.quorate.transport.Mailbox;
import io.quorate.transport.PeerSecurity;
import io.quorate.transport.PortUnavailableException;
import io.quorate.transport.RawClient;
import io.quorate.transport.RawPeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Several election ports in one JVM, or one port with test sockets as its peers.
final class ElectionPortTest {
    private final List<ElectionPort> opened = new ArrayList<>();
    private final Mailbox mailbox = new Mailbox();

    @AfterEach
    void close() {
        opened.forEach(ElectionPort::close);
    }

    // ---- between ports

    @Test
    void threeServersExchangeNotifications() throws Exception {
        Map<ServerId, ElectionPort> ports = new HashMap<>();
        Map<ServerId, Mailbox> mailboxes = new HashMap<>();
        Map<ServerId, List<InetSocketAddress>> members = new HashMap<>();
        for (long id = 1; id <= 3; id++) {
            Mailbox inbox = new Mailbox();
            ElectionPort port = open(id, Loopback.ANY_PORT, inbox);
            ports.put(new ServerId(id), port);
            mailboxes.put(new ServerId(id), inbox);
            members.put(new ServerId(id), List.of(Loopback.at(port.start())));
        }
        ports.values().forEach(port -> port.setMembers(members));
        ports.forEach((self, port) ->
                members.keySet().forEach(other -> port.notify(other, notification(self.value()))));
        for (Mailbox inbox : mailboxes.values()) {
            Set<ServerId> senders = new HashSet<>();
            while (senders.size() < 3) {
                Event.NotificationReceived received = inbox.nextNotification();
                assertThat(received.notification())
                        .isEqualTo(notification(received.from().value()));
                senders.add(received.from());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void eitherSideMaySendFirst(long other) throws Exception {
        ElectionPort two = open(2);
        Mailbox othersMailbox = new Mailbox();
        ElectionPort port = open(other, Loopback.ANY_PORT, othersMailbox);
        members(two, other, Loopback.at(port.start()));
        members(port, 2, Loopback.at(two.start()));

        port.notify(new ServerId(2), notification(7));
        assertThat(mailbox.nextNotification())
                .isEqualTo(new Event.NotificationReceived(new ServerId(other), notification(7)));
        two.notify(new ServerId(other), notification(8));
        assertThat(othersMailbox.nextNotification().notification()).isEqualTo(notification(8));
    }

    @Test
    void aLatePeerGetsOnlyTheNewestNotification() throws Exception {
        InetSocketAddress later = Loopback.vacant();
        ElectionPort early = open(3, Loopback.ANY_PORT, new Mailbox());
        int earlyPort = early.start();
        members(early, 2, later);
        for (int i = 1; i <= 20; i++) {
            early.notify(new ServerId(2), notification(i));
        }
        ElectionPort late = open(2, later, mailbox);
        members(late, 3, Loopback.at(earlyPort));
        late.start();
        assertThat(mailbox.nextNotification().notification()).isEqualTo(notification(20));
    }

    @Test
    void aServerReceivesItsOwnNotification() throws Exception {
        ElectionPort two = open(2);
        two.notify(new ServerId(2), notification(1));
        assertThat(mailbox.nextNotification().from()).isEqualTo(new ServerId(2));
    }

    // ---- with a larger peer, which dials

    @Test
    void aLargerPeersConnectionIsKeptAndDecodedByteByByte() throws Exception {
        ElectionPort two = open(2);
        int port = two.start();
        members(two, 3, Loopback.vacant());
        try (RawPeer three = new RawPeer(port)) {
            byte[] bytes = RawClient.concat(
                    RawPeer.hello(3, "127.0.0.1:3888"),
                    RawPeer.framed(notification(1)),
                    RawPeer.framed(notification(2)));
            for (byte one : bytes) {
                three.send(new byte[] {one});
            }
            assertThat(mailbox.nextNotification())
                    .isEqualTo(new Event.NotificationReceived(new ServerId(3), notification(1)));
            assertThat(mailbox.nextNotification().notification()).isEqualTo(notification(2));
            two.notify(new ServerId(3), notification(5));
            assertThat(three.readNotification()).isEqualTo(notification(5));
        }
    }

    @Test
    void allAddressesAreBoundAndAdvertised() throws Exception {
        InetSocketAddress second = new InetSocketAddress(InetAddress.getByName("127.0.0.2"), 0);
        ElectionPort two = open(RawPeer.port(2, mailbox, Loopback.ANY_PORT, second));
        two.start();
        ElectionCodec.Hello hello = ElectionCodec.readHello(two.hello());
        assertThat(hello.addresses()).hasSize(2).element(1).asString().startsWith("127.0.0.2:");
        for (String address : hello.addresses()) {
            int colon = address.lastIndexOf(':');
            Mailbox inbox = new Mailbox();
            ElectionPort three = open(3, Loopback.ANY_PORT, inbox);
            three.start();
            InetSocketAddress place = InetSocketAddress.createUnresolved(
                    address.substring(0, colon), Integer.parseInt(address.substring(colon + 1)));
            three.setMembers(Map.of(new ServerId(2), List.of(place)));
            three.notify(new ServerId(2), notification(3));
            assertThat(mailbox.nextNotification().from()).isEqualTo(new ServerId(3));
            three.close();
        }
    }

    @Test
    void aHelloMayHaveSeveralAddressesOrNone() throws Exception {
        int port = open(2).start();
        try (RawPeer three = new RawPeer(port);
                RawPeer four = new RawPeer(port)) {
            three.send(RawPeer.hello(3, "127.0.0.1:3888", "[::1]:3888"), RawPeer.framed(notification(1)));
            assertThat(mailbox.nextNotification().from()).isEqualTo(new ServerId(3));
            four.send(RawPeer.hello(4), RawPeer.framed(notification(1)));
            assertThat(mailbox.nextNotification().from()).isEqualTo(new ServerId(4));
        }
    }

    @Test
    void aLostConnectionIsReported() throws Exception {
        int port = open(2).start();
        try (RawPeer three = new RawPeer(port)) {
            three.send(RawPeer.hello(3), RawPeer.framed(notification(1)));
            mailbox.next(Event.NotificationReceived.class);
        }
        assertThat(mailbox.next(Event.PeerLost.class).peer()).isEqualTo(new ServerId(3));
    }

    @Test
    void aNewConnectionReplacesTheOldAndGetsTheLastNotification() throws Exception {
        ElectionPort two = open(2);
        int port = two.start();
        members(two, 3, Loopback.vacant());
        try (RawPeer first = new RawPeer(port)) {
            first.send(RawPeer.hello(3, "127.0.0.1:3888"), RawPeer.framed(notification(1)));
            mailbox.nextNotification();
            two.notify(new ServerId(3), notification(5));
            assertThat(first.readNotification()).isEqualTo(notification(5));
            try (RawPeer second = new RawPeer(port)) {
                second.send(RawPeer.hello(3, "127.0.0.1:3888"));
                assertThat(second.readNotification()).isEqualTo(notification(5));
                assertThat(first.isClosedSilently()).isTrue();
            }
        }
    }

    @Test
    void aLargerPeerGetsOnlyAHello() throws Exception {
        ElectionPort two = open(2);
        int port = two.start();
        try (ServerSocket three = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            members(two, 3, (InetSocketAddress) three.getLocalSocketAddress());
            two.notify(new ServerId(3), notification(5));
            try (RawPeer woken = new RawPeer(three.accept())) {
                var hello = woken.readHello();
                assertThat(hello.server()).isEqualTo(new ServerId(2));
                assertThat(hello.addresses()).containsExactly("127.0.0.1:" + port);
                assertThat(woken.isClosedSilently()).isTrue();
            }
            // The hello is repeated until the peer dials back.
            try (RawPeer again = new RawPeer(three.accept())) {
                assertThat(again.readHello().server()).isEqualTo(new ServerId(2));
            }
            try (RawPeer back = new RawPeer(port)) {
                back.send(RawPeer.hello(3, "127.0.0.1:3888"));
                assertThat(back.readNotification()).isEqualTo(notification(5));
            }
        }
    }

    // ---- with a smaller peer, which is dialed

    @Test
    void smallerPeerIsDialledAndKept() throws Exception {
        ElectionPort two = open(2);
        two.start();
        try (ServerSocket one = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            members(two, 1, (InetSocketAddress) one.getLocalSocketAddress());
            two.notify(new ServerId(1), notification(5));
            try (RawPeer first = new RawPeer(one.accept())) {
                assertThat(first.readHello().server()).isEqualTo(new ServerId(2));
                assertThat(first.readNotification()).isEqualTo(notification(5));
                first.send(RawPeer.framed(notification(6)));
                assertThat(mailbox.nextNotification())
                        .isEqualTo(new Event.NotificationReceived(new ServerId(1), notification(6)));
            }
            // After the connection is lost, the port reconnects and resends the last notification.
            try (RawPeer second = new RawPeer(one.accept())) {
                second.readHello();
                assertThat(second.readNotification()).isEqualTo(notification(5));
            }
        }
    }

    @Test
    void aPeerIsReportedAsUnknownOnlyOnceTheMembersAreSet() throws Exception {
        ElectionPort two = open(2);
        int port = two.start();
        Runnable hello = () -> {
            try (RawPeer one = new RawPeer(port)) {
                one.send(RawPeer.hello(1, "127.0.0.1:3888"));
                assertThat(one.isClosedSilently()).isTrue();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        assertThat(CapturedLog.of(ElectionPort.class, hello))
                .noneMatch(line -> line.contains("not in the configuration"));

        members(two, 3, Loopback.vacant());
        assertThat(CapturedLog.of(ElectionPort.class, hello))
                .anyMatch(line -> line.contains("not in the configuration"));
    }

    @Test
    void smallerPeerIsDialledBackAtTheAddressOfItsHello() throws Exception {
        ElectionPort two = open(2);
        int port = two.start();
        members(two, 1, Loopback.vacant());
        try (ServerSocket one = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                RawPeer wakeUp = new RawPeer(port)) {
            wakeUp.send(RawPeer.hello(1, "127.0.0.1:" + one.getLocalPort()));
            assertThat(wakeUp.isClosedSilently()).isTrue();
            try (RawPeer kept = new RawPeer(one.accept())) {
                assertThat(kept.readHello().server()).isEqualTo(new ServerId(2));
                // A second hello closes the connection, since it shows that the peer has lost it.
                try (RawPeer again = new RawPeer(port)) {
                    again.send(RawPeer.hello(1, "127.0.0.1:" + one.getLocalPort()));
                    assertThat(kept.isClosedSilently()).isTrue();
                    try (RawPeer next = new RawPeer(one.accept())) {
                        assertThat(next.readHello().server()).isEqualTo(new ServerId(2));
                    }
                }
            }
        }
    }

    @Test
    void serverThatTheConfigurationDoesNotKnowIsNotDialled() throws Exception {
        ElectionPort two = open(2);
        int port = two.start();
        try (ServerSocket one = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                ServerSocket known = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            members(two, 0, (InetSocketAddress) known.getLocalSocketAddress());
            two.notify(new ServerId(1), notification(1));
            try (RawPeer stranger = new RawPeer(port)) {
                stranger.send(RawPeer.hello(1, "127.0.0.1:" + one.getLocalPort()));
                assertThat(stranger.isClosedSilently()).isTrue();
            }
            // If the unknown server were dialed, that would happen before the known one is dialed.
            two.notify(new ServerId(0), notification(1));
            try (RawPeer dialed = new RawPeer(known.accept())) {
                dialed.readHello();
            }
            one.setSoTimeout(1);
            assertThatThrownBy(one::accept).isInstanceOf(IOException.class);
        }
    }

    // ---- failures

    @Test
    void aSilentPeerTimesOutWithoutBlockingOthers() throws Exception {
        var settings =
                new ElectionSettings(new ServerId(2), List.of(Loopback.ANY_PORT), List.of(), 1, 5_000, 3_000, false);
        ElectionPort two = open(new ElectionPort(settings, PeerSecurity.NONE, mailbox));
        int port = two.start();
        try (RawPeer silent = new RawPeer(port);
                RawPeer three = new RawPeer(port)) {
            three.send(RawPeer.hello(3, "127.0.0.1:3888"), RawPeer.framed(notification(1)));
            mailbox.nextNotification();
            assertThat(silent.isClosedSilently()).isTrue();
            // The timeout applies only to the hello.
            three.send(RawPeer.framed(notification(2)));
            assertThat(mailbox.nextNotification().notification()).isEqualTo(notification(2));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1, 512 * 1024 + 1, Integer.MAX_VALUE})
    void impossibleLengthClosesOnlyItsConnection(int length) throws Exception {
        int port = open(2).start();
        try (RawPeer three = new RawPeer(port);
                RawPeer four = new RawPeer(port)) {
            four.send(RawPeer.hello(4, "127.0.0.1:3888"), RawPeer.framed(notification(1)));
            mailbox.nextNotification();
            three.send(RawPeer.hello(3, "127.0.0.1:3888"), RawClient.length(length));
            assertThat(three.isClosedSilently()).isTrue();
            four.send(RawPeer.framed(notification(2)));
            assertThat(mailbox.nextNotification().from()).isEqualTo(new ServerId(4));
        }
    }

    @Test
    void aMalformedNotificationIsIgnored() throws Exception {
        int port = open(2).start();
        try (RawPeer three = new RawPeer(port)) {
            three.send(
                    RawPeer.hello(3, "127.0.0.1:3888"),
                    RawClient.framed(new byte[36]),
                    RawClient.framed(new byte[] {1}),
                    RawPeer.framed(notification(2)));
            assertThat(mailbox.nextNotification().notification()).isEqualTo(notification(2));
        }
    }

    @Test
    void anInvalidHelloClosesTheConnection() throws Exception {
        int port = open(2).start();
        try (RawPeer wrong = new RawPeer(port);
                RawPeer impostor = new RawPeer(port)) {
            wrong.send(RawClient.length(-1), RawClient.length(-1));
            assertThat(wrong.isClosedSilently()).isTrue();
            impostor.send(RawPeer.hello(2, "127.0.0.1:3888"));
            assertThat(impostor.isClosedSilently()).isTrue();
        }
    }

    @Test
    void busyPortIsReportedInOneSentence() throws Exception {
        InetSocketAddress taken = Loopback.at(open(1).start());
        ElectionPort two = open(2, taken, mailbox);
        assertThatThrownBy(two::start)
                .isInstanceOf(PortUnavailableException.class)
                .hasMessageStartingWith("Cannot listen for elections on ")
                .hasMessageContaining(":" + taken.getPort());
    }

    private ElectionPort open(long id) {
        return open(id, Loopback.ANY_PORT, mailbox);
    }

    private ElectionPort open(long id, InetSocketAddress address, Mailbox inbox) {
        return open(RawPeer.port(id, inbox, address));
    }

    private ElectionPort open(ElectionPort port) {
        opened.add(port);
        return port;
    }

    private static void members(ElectionPort port, long other, InetSocketAddress address) {
        port.setMembers(Map.of(new ServerId(other), List.of(address)));
    }
}
