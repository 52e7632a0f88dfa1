package io.quorate.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import io.quorate.Loopback;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.FourLetters;
import io.quorate.protocol.client.Request;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import io.quorate.transport.tls.Encryption;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.RequestHeader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Sockets send valid and invalid bytes, and the inbox shows what was decoded.
final class ClientFramingTest extends ClientPortFixture {
    private static final int MAX_FRAME_BYTES = 4096;

    @BeforeEach
    void startListener() {
        start(TestLimits.of("jute.maxbuffer=" + MAX_FRAME_BYTES), mailbox, (word, table) -> switch (word) {
            case "ruok" -> "imok";
            case "stmk 306" -> "306";
            case "srvr" -> "Connections: " + table.rows().size() + "\n";
            case FourLetters.TELNET_CLOSE -> "bye";
            default -> null;
        });
    }

    @Test
    void handshakeIsDecodedHoweverItIsSplit() throws Exception {
        byte[] handshake = RawClient.handshake();
        for (int split = 1; split < handshake.length; split++) {
            try (RawClient client = new RawClient(port)) {
                client.send(Arrays.copyOf(handshake, split));
                client.send(Arrays.copyOfRange(handshake, split, handshake.length));
                Event.ClientHandshake received = mailbox.nextOf(Event.ClientHandshake.class);
                assertThat(received.request().timeoutMillis()).isEqualTo(30_000);
                assertThat(received.request().hasReadOnlyFlag()).isTrue();
                assertThat(received.address()).isEqualTo("127.0.0.1");
            }
        }
    }

    @Test
    void requestsMayArriveByteByByte() throws Exception {
        Session client = session();
        byte[] requests = RawClient.concat(
                RawClient.framed(new RequestHeader(1, 4), new GetDataRequest("/a", true)),
                RawClient.framed(new RequestHeader(2, 4), new GetDataRequest("/b", false)));
        for (byte one : requests) {
            client.send(new byte[] {one});
        }
        assertThat(nextRequest().request()).isEqualTo(new Request.Watchable(OpCode.GET_DATA, "/a", true));
        Event.ClientRequest second = nextRequest();
        assertThat(second.request()).isEqualTo(new Request.Watchable(OpCode.GET_DATA, "/b", false));
        assertThat(second.xid()).isEqualTo(2);
    }

    @Test
    void requestsAfterTheHandshakeWaitForItsReply() throws Exception {
        RawClient eager = connect();
        RawClient other = connect();
        eager.send(RawClient.handshake(), RawClient.request(1, PING), RawClient.request(2, PING));
        ConnectionId connection = mailbox.next(Event.ClientHandshake.class).connection();
        // Once the other client's handshake arrives, all input of the eager client has been
        // processed.
        other.send(RawClient.handshake());
        mailbox.next(Event.ClientHandshake.class);

        send(connection, SESSION);
        assertThat(nextRequest().xid()).isEqualTo(1);
        assertThat(nextRequest().xid()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, Integer.MIN_VALUE, MAX_FRAME_BYTES + 1, Integer.MAX_VALUE})
    void impossibleFirstLengthCloses(int length) throws Exception {
        RawClient client = connect();
        client.send(RawClient.length(length));
        assertThat(client.isClosedSilently()).isTrue();
        assertThat(counter("connections_closed_frame_length")).isOne();
        assertThat(mailbox.nextIfAny()).isNull();
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, MAX_FRAME_BYTES + 1})
    void impossibleLaterLengthClosesAndIsReportedOnce(int length) throws Exception {
        Session client = session();
        client.send(RawClient.length(length));
        assertThat(client.isClosedSilently()).isTrue();
        assertThat(mailbox.next(Event.ClientDisconnected.class).connection()).isEqualTo(client.id);
        listener.close();
        assertThat(mailbox.nextIfAny()).isNull();
    }

    @Test
    void frameOfTheMaximumLengthIsDispatched() throws Exception {
        Session client = session();
        // xid and op code, path and version, and as much data as is left.
        byte[] data = new byte[MAX_FRAME_BYTES - 8 - 4 - 2 - 4 - 4];
        byte[] frame = RawClient.request(1, new Request.SetData("/a", data, -1));
        assertThat(frame).hasSize(4 + MAX_FRAME_BYTES);
        client.send(frame);
        assertThat(nextRequest().request())
                .isInstanceOfSatisfying(
                        Request.SetData.class,
                        received -> assertThat(received.data()).hasSize(data.length));
    }

    @Test
    void invalidHandshakeClosesWithoutAnEvent() throws Exception {
        RawClient client = connect();
        client.send(RawClient.framed(new byte[7]));
        assertThat(client.isClosedSilently()).isTrue();
        assertThat(counter("connections_closed_bad_handshake")).isOne();
        listener.close();
        assertThat(mailbox.nextIfAny()).isNull();
    }

    @Test
    void frameWithoutARequestHeaderCloses() throws Exception {
        Session client = session();
        client.send(RawClient.framed(new byte[7]));
        assertThat(client.isClosedSilently()).isTrue();
        mailbox.next(Event.ClientDisconnected.class);
    }

    @Test
    void malformedBodyIsDispatchedAndDoesNotClose() throws Exception {
        Session client = session();
        client.send(RawClient.framed(new RequestHeader(7, OpCode.GET_DATA.code())));
        Event.ClientRequest received = nextRequest();
        assertThat(received.xid()).isEqualTo(7);
        assertThat(received.request()).isInstanceOf(Request.Malformed.class);
    }

    // ---- four-letter words

    static Stream<Arguments> words() {
        return Stream.of(
                argumentSet("in one piece", List.of("ruok"), "imok"),
                argumentSet("in pieces with trailing bytes", List.of("sr", "vr\r\n and more"), "Connections: 1\n"),
                argumentSet("with a numeric argument", List.of("stmk", "\0\0\0\0", "\0\0\1\62"), "306"),
                argumentSet("telnet's interrupt", List.of("\377\364\377\375"), "bye"));
    }

    @ParameterizedTest
    @MethodSource("words")
    void wordIsAnsweredAndTheConnectionEnded(List<String> pieces, String reply) throws Exception {
        RawClient client = connect();
        for (String piece : pieces) {
            client.send(piece.getBytes(StandardCharsets.ISO_8859_1));
        }
        assertThat(client.readToTheEnd()).isEqualTo(reply);
    }

    @Test
    void wordIsAnsweredAfterAHalfClose() throws Exception {
        RawClient client = connect();
        client.send("ruok\n");
        client.socket().shutdownOutput();
        assertThat(client.readToTheEnd()).isEqualTo("imok");
    }

    @Test
    void unknownWordClosesWithoutAReply() throws Exception {
        RawClient client = connect();
        client.send("what");
        assertThat(client.isClosedSilently()).isTrue();
    }

    @Test
    void wordInASessionIsOnlyALength() throws Exception {
        Session client = session();
        client.send("ruok");
        assertThat(client.isClosedSilently()).isTrue();
    }

    @Test
    void busyPortIsReportedInOneSentence() throws IOException {
        InetSocketAddress taken = Loopback.at(port);
        assertThatThrownBy(() -> listener.port(Encryption.NONE).open(taken))
                .isInstanceOf(PortUnavailableException.class)
                .hasMessageStartingWith("Cannot listen for clients on ")
                .hasMessageContaining(":" + port);
    }

    @Test
    void addressMayBeAName() throws Exception {
        int named = listener.defaultPort().open(InetSocketAddress.createUnresolved("localhost", 0));
        assertThat(Loopback.exchange(named, "ruok")).isEqualTo("imok");
    }

    @Test
    void unknownHostIsReportedInOneSentence() {
        InetSocketAddress unknown = InetSocketAddress.createUnresolved("no-such-host.invalid", 0);
        assertThatThrownBy(() -> listener.defaultPort().open(unknown))
                .isInstanceOf(PortUnavailableException.class)
                .hasMessageContaining("no-such-host.invalid")
                .hasMessageEndingWith("the name is not known.");
    }
}
