package io.quorate.transport.election;

import static io.quorate.transport.RawPeer.framed;
import static io.quorate.transport.RawPeer.hello;
import static io.quorate.transport.RawPeer.notification;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.quorate.CapturedLog;
import io.quorate.Loopback;
import io.quorate.Opened;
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
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Several election ports in one JVM, or one port with test sockets as its peers.
final class ElectionPortTest {
    @AutoClose
    private final Opened opened = new Opened();

    private final Mailbox mailbox = new Mailbox();
    private final ElectionPort two = open(2, Loopback.ANY_PORT, mailbox);
    private final int port = two.awaitBound();

    // ---- between ports

    @Test
    void threeServersExchangeNotifications() throws Exception {
        Map<ServerId, ElectionPort> ports = new HashMap<>();
        Map<ServerId, Mailbox> mailboxes = new HashMap<>();
        Map<ServerId, List<InetSocketAddress>> members = new HashMap<>();
        for (long id = 1; id <= 3; id++) {
            Mailbox inbox = new Mailbox();
            ElectionPort server = open(id, Loopback.ANY_PORT, inbox);
            ports.put(new ServerId(id), server);
            mailboxes.put(new ServerId(id), inbox);
            members.put(new ServerId(id), List.of(Loopback.at(server.awaitBound())));
        }
        ports.values().forEach(server -> server.setMembers(members));
        ports.forEach((self, server) ->
                members.keySet().forEach(other -> server.notify(other, notification(self.value()))));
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
        Mailbox othersMailbox = new Mailbox();
        ElectionPort others = open(other, Loopback.ANY_PORT, othersMailbox);
        members(two, other, Loopback.at(others.awaitBound()));
        members(others, 2, Loopback.at(port));

        others.notify(new ServerId(2), notification(7));
        assertThat(mailbox.nextNotification())
                .isEqualTo(new Event.NotificationReceived(new ServerId(other), notification(7)));
        two.notify(new ServerId(other), notification(8));
        assertThat(othersMailbox.nextNotification().notification()).isEqualTo(notification(8));
    }

    @Test
    void aLatePeerGetsOnlyTheNewestNotification() throws Exception {
        InetSocketAddress later = Loopback.vacant();
        ElectionPort early = open(3, Loopback.ANY_PORT, new Mailbox());
        int earlyPort = early.awaitBound();
        members(early, 2, later);
        for (int i = 1; i <= 20; i++) {
            early.notify(new ServerId(2), notification(i));
        }
        ElectionPort late = open(2, later, mailbox);
        members(late, 3, Loopback.at(earlyPort));
        late.awaitBound();
        assertThat(mailbox.nextNotification().notification()).isEqualTo(notification(20));
    }

    @Test
    void aServerReceivesItsOwnNotification() throws Exception {
        two.notify(new ServerId(2), notification(1));
        assertThat(mailbox.nextNotification().from()).isEqualTo(new ServerId(2));
    }

    // ---- with a larger peer, which dials

    @Test
    void aLargerPeersConnectionIsKeptAndDecodedByteByByte() throws Exception {
        members(two, 3, Loopback.vacant());
        RawPeer three = peer();
        byte[] bytes = RawClient.concat(hello(3, "127.0.0.1:3888"), framed(notification(1)), framed(notification(2)));
        for (byte one : bytes) {
            three.send(new byte[] {one});
        }
        assertThat(mailbox.nextNotification())
                .isEqualTo(new Event.NotificationReceived(new ServerId(3), notification(1)));
        assertThat(mailbox.nextNotification().notification()).isEqualTo(notification(2));
        two.notify(new ServerId(3), notification(5));
        assertThat(three.readNotification()).isEqualTo(notification(5));
    }

    @Test
    void allAddressesAreBoundAndAdvertised() throws Exception {
        InetSocketAddress second = new InetSocketAddress(Loopback.second(), 0);
        ElectionPort both = opened.add(RawPeer.port(2, mailbox, Loopback.ANY_PORT, second));
        both.awaitBound();
        ElectionCodec.Hello hello = ElectionCodec.readHello(both.hello(new ServerId(2)));
        assertThat(hello.addresses()).hasSize(2).element(1).asString().startsWith("127.0.0.2:");
        for (String address : hello.addresses()) {
            int colon = address.lastIndexOf(':');
            Mailbox inbox = new Mailbox();
            ElectionPort three = open(3, Loopback.ANY_PORT, inbox);
            three.awaitBound();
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
        peer(hello(3, "127.0.0.1:3888", "[::1]:3888"), framed(notification(1)));
        assertThat(mailbox.nextNotification().from()).isEqualTo(new ServerId(3));
        peer(hello(4), framed(notification(1)));
        assertThat(mailbox.nextNotification().from()).isEqualTo(new ServerId(4));
    }

    @Test
    void aLostConnectionIsReported() throws Exception {
        try (RawPeer three = new RawPeer(port)) {
            three.send(hello(3), framed(notification(1)));
            mailbox.next(Event.NotificationReceived.class);
        }
        assertThat(mailbox.next(Event.PeerLost.class).peer()).isEqualTo(new ServerId(3));
    }

    @Test
    void aNewConnectionReplacesTheOldAndGetsTheLastNotification() throws Exception {
        members(two, 3, Loopback.vacant());
        RawPeer first = peer(hello(3, "127.0.0.1:3888"), framed(notification(1)));
        mailbox.nextNotification();
        two.notify(new ServerId(3), notification(5));
        assertThat(first.readNotification()).isEqualTo(notification(5));
        RawPeer second = peer(hello(3, "127.0.0.1:3888"));
        assertThat(second.readNotification()).isEqualTo(notification(5));
        assertThat(first.isClosedSilently()).isTrue();
    }

    @Test
    void aLargerPeerGetsOnlyAHello() throws Exception {
        ServerSocket three = opened.add(Loopback.listen());
        members(two, 3, Loopback.at(three.getLocalPort()));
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
        RawPeer back = peer(hello(3, "127.0.0.1:3888"));
        assertThat(back.readNotification()).isEqualTo(notification(5));
    }

    // ---- with a smaller peer, which is dialed

    @Test
    void smallerPeerIsDialledAndKept() throws Exception {
        ServerSocket one = opened.add(Loopback.listen());
        members(two, 1, Loopback.at(one.getLocalPort()));
        two.notify(new ServerId(1), notification(5));
        try (RawPeer first = new RawPeer(one.accept())) {
            assertThat(first.readHello().server()).isEqualTo(new ServerId(2));
            assertThat(first.readNotification()).isEqualTo(notification(5));
            first.send(framed(notification(6)));
            assertThat(mailbox.nextNotification())
                    .isEqualTo(new Event.NotificationReceived(new ServerId(1), notification(6)));
        }
        // After the connection is lost, the port reconnects and resends the last notification.
        RawPeer second = opened.add(new RawPeer(one.accept()));
        second.readHello();
        assertThat(second.readNotification()).isEqualTo(notification(5));
    }

    @Test
    void aNonMemberWithoutAnAddressIsReportedOnlyOnceTheMembersAreSet() throws Exception {
        Runnable hello = () -> {
            try (RawPeer one = new RawPeer(port)) {
                one.send(hello(1));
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
        members(two, 1, Loopback.vacant());
        ServerSocket one = opened.add(Loopback.listen());
        RawPeer wakeUp = peer(hello(1, "127.0.0.1:" + one.getLocalPort()));
        assertThat(wakeUp.isClosedSilently()).isTrue();
        RawPeer kept = opened.add(new RawPeer(one.accept()));
        assertThat(kept.readHello().server()).isEqualTo(new ServerId(2));
        // A second hello closes the connection, since it shows that the peer has lost it.
        peer(hello(1, "127.0.0.1:" + one.getLocalPort()));
        assertThat(kept.isClosedSilently()).isTrue();
        RawPeer next = opened.add(new RawPeer(one.accept()));
        assertThat(next.readHello().server()).isEqualTo(new ServerId(2));
    }

    @Test
    void aNonMemberIsNotDialledWithoutAHello() throws Exception {
        ServerSocket one = opened.add(Loopback.listen());
        ServerSocket known = opened.add(Loopback.listen());
        members(two, 0, Loopback.at(known.getLocalPort()));
        two.notify(new ServerId(1), notification(1));
        peer(hello(1, "127.0.0.1:" + one.getLocalPort()));
        try (RawPeer once = new RawPeer(one.accept())) {
            once.readHello();
        }
        mailbox.next(Event.PeerLost.class);
        two.notify(new ServerId(1), notification(1));
        // If the unknown server were dialed, that would happen before the known one is dialed.
        two.notify(new ServerId(0), notification(1));
        try (RawPeer dialed = new RawPeer(known.accept())) {
            dialed.readHello();
        }
        one.setSoTimeout(1);
        assertThatThrownBy(one::accept).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void aNonMemberOfAnyIdGetsAReply(long id) throws Exception {
        members(two, 2, Loopback.at(port));
        Mailbox inbox = new Mailbox();
        ElectionPort joining = open(id, Loopback.ANY_PORT, inbox);
        joining.awaitBound();
        members(joining, 2, Loopback.at(port));

        joining.notify(new ServerId(2), notification(7));
        assertThat(mailbox.nextNotification().from()).isEqualTo(new ServerId(id));
        two.notify(new ServerId(id), notification(8));
        assertThat(inbox.nextNotification().notification()).isEqualTo(notification(8));
    }

    @Test
    void nonMembersAreLimitedAndAnUnreachableOneTakesNoPlace() throws Exception {
        members(two, 2, Loopback.at(port));
        String vacant = "127.0.0.1:" + Loopback.vacant().getPort();
        peer(hello(0, vacant));
        mailbox.next(Event.PeerLost.class);
        for (int id = 100; id < 164; id++) {
            peer(hello(id), framed(notification(1)));
            mailbox.nextNotification();
        }

        ServerSocket one = opened.add(Loopback.listen());
        assertThat(peer(hello(1, "127.0.0.1:" + one.getLocalPort())).isClosedSilently())
                .isTrue();
        peer(hello(100), framed(notification(2)));
        assertThat(mailbox.nextNotification().notification())
                .as("a connected one may reconnect")
                .isEqualTo(notification(2));
        one.setSoTimeout(1);
        assertThatThrownBy(one::accept).isInstanceOf(IOException.class);
    }

    // ---- failures

    @Test
    void aSilentPeerBlocksNoOther() throws Exception {
        RawPeer silent = peer();
        peer(hello(3, "127.0.0.1:3888"), framed(notification(1)));
        assertThat(mailbox.nextNotification().from()).isEqualTo(new ServerId(3));
        silent.send(hello(4), framed(notification(1)));
        assertThat(mailbox.nextNotification().from()).isEqualTo(new ServerId(4));
    }

    @Test
    void aSilentPeerTimesOut() throws Exception {
        var settings = new ElectionSettings(new ServerId(2), 1, 5_000, 1, false);
        ElectionPort strict = opened.add(new ElectionPort(settings, PeerSecurity.NONE, mailbox));
        RawPeer.listenAt(strict, Loopback.ANY_PORT);
        assertThat(opened.add(new RawPeer(strict.awaitBound())).isClosedSilently())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theTimeoutAppliesOnlyToTheHello(boolean sendsHello) {
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        ElectionConnection connection = new ElectionConnection(two, channel, null);
        channel.pipeline().addLast(connection);
        connection.expectHello(1000);
        if (sendsHello) {
            channel.writeInbound(Unpooled.wrappedBuffer(hello(3)));
        }
        channel.advanceTimeBy(2, TimeUnit.SECONDS);
        channel.runPendingTasks();
        assertThat(channel.isOpen()).isEqualTo(sendsHello);
        channel.finishAndReleaseAll();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, -1, 512 * 1024 + 1, Integer.MAX_VALUE})
    void impossibleLengthClosesOnlyItsConnection(int length) throws Exception {
        RawPeer four = peer(hello(4, "127.0.0.1:3888"), framed(notification(1)));
        mailbox.nextNotification();
        RawPeer three = peer(hello(3, "127.0.0.1:3888"), RawClient.length(length));
        assertThat(three.isClosedSilently()).isTrue();
        four.send(framed(notification(2)));
        assertThat(mailbox.nextNotification().from()).isEqualTo(new ServerId(4));
    }

    @Test
    void aMalformedNotificationIsIgnored() throws Exception {
        peer(
                hello(3, "127.0.0.1:3888"),
                RawClient.framed(new byte[36]),
                RawClient.framed(new byte[] {1, 2}),
                framed(notification(2)));
        assertThat(mailbox.nextNotification().notification()).isEqualTo(notification(2));
    }

    @Test
    void anInvalidHelloClosesTheConnection() throws Exception {
        RawPeer wrong = peer(RawClient.length(-1), RawClient.length(-1));
        assertThat(wrong.isClosedSilently()).isTrue();
        RawPeer impostor = peer(hello(2, "127.0.0.1:3888"));
        assertThat(impostor.isClosedSilently()).isTrue();
    }

    @Test
    void busyPortIsReportedInOneSentence() throws Exception {
        assertThatThrownBy(open(1, Loopback.at(port), mailbox)::awaitBound)
                .isInstanceOf(PortUnavailableException.class)
                .hasMessageStartingWith("Cannot listen for elections on ")
                .hasMessageContaining(":" + port);
    }

    /// Connects to server 2, and sends the parts with one write.
    private RawPeer peer(byte[]... parts) throws IOException {
        RawPeer peer = opened.add(new RawPeer(port));
        peer.send(parts);
        return peer;
    }

    private ElectionPort open(long id, InetSocketAddress address, Mailbox inbox) {
        return opened.add(RawPeer.port(id, inbox, address));
    }

    private static void members(ElectionPort port, long other, InetSocketAddress address) {
        port.setMembers(Map.of(new ServerId(other), List.of(address)));
    }
}
