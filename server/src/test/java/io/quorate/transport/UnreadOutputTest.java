package io.quorate.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.harness.Eventually;
import io.quorate.model.ErrorCode;
import io.quorate.model.EventType;
import io.quorate.model.SessionId;
import io.quorate.model.Stat;
import io.quorate.model.Zxid;
import io.quorate.protocol.EncodedNames;
import io.quorate.protocol.JuteWriter;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ConnectResponse;
import io.quorate.protocol.client.EventRun;
import io.quorate.protocol.client.Response;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.protocol.client.WatchEvents;
import io.quorate.replica.Event;
import io.quorate.transport.clients.TransportSettings;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Each client gets far more than the limit, and than the kernel buffers.
final class UnreadOutputTest extends ClientPortFixture {
    private static final Stat STAT = new Stat(1, 1, 0, 0, 0, 0, 0, 0, 0, 0, 1);
    private static final int MEGABYTE = 1 << 20;
    private static final int LIMIT = 4 * MEGABYTE;
    private static final int REPLIES = 32;

    private final Response value = new Response.Data(new byte[MEGABYTE], STAT);

    @BeforeEach
    void startWithASmallLimit() {
        start(TestLimits.of(new TransportSettings.Memory(LIMIT, MEGABYTE)));
    }

    @Test
    void valuesOfTheTreeWaitForAnyNumberOfReaders() throws Exception {
        assertAllRead(value);
    }

    @Test
    void oneListOfChildrenCountsOnce() throws Exception {
        assertAllRead(list());
    }

    private void assertAllRead(Response body) throws Exception {
        List<Session> clients = List.of(session(), session(), session());
        clients.forEach(client -> sendMany(client, () -> body));
        for (Session client : clients) {
            readMany(client);
        }
        assertNothingIsCounted();
        assertThat(counter("connections_closed_slow_reader")).isZero();
    }

    @Test
    void aClientIsClosedIfItsValuesMayHaveLeftTheTree() throws Exception {
        Session behind = session();
        Session reader = session();
        sendMany(behind, () -> value);
        listener.outputMemory().addTurnover(LIMIT + 1);
        sendMany(reader, () -> value);
        assertThat(mailbox.next(Event.ClientDisconnected.class).connection()).isEqualTo(behind.id);
        readMany(reader);
        assertNothingIsCounted();
        assertThat(counter("connections_closed_slow_reader")).isOne();
    }

    @Test
    void aClientThatKeepsUpIsNotChargedForOldTurnover() throws Exception {
        Session client = session();
        sendMany(client, () -> value);
        for (int round = 0; round < 12; round++) {
            sendMany(client, () -> value);
            listener.outputMemory().addTurnover(LIMIT / 8);
            readMany(client);
        }
        readMany(client);
        assertThat(counter("connections_closed_slow_reader")).isZero();
    }

    @Test
    void aClientThatHasStoppedIsClosedAtHalfTheLimit() throws Exception {
        Session stopped = session();
        send(
                stopped.id,
                new ServerMessage.Handshake(new ConnectResponse(1500, new SessionId(1), new byte[16], true, false)));
        sendMany(stopped, () -> value);
        listener.outputMemory().addTurnover(LIMIT / 2 + 1);
        mailbox.next(Event.ClientDisconnected.class);
        assertThat(counter("connections_closed_slow_reader")).isOne();
    }

    @Test
    void differentListsFillTheMemory() throws Exception {
        sendMany(session(), UnreadOutputTest::list);
        mailbox.next(Event.ClientDisconnected.class);
        assertThat(counter("connections_closed_slow_reader")).isOne();
        assertNothingIsCounted();
    }

    @Test
    void aRunOfEventsArrivesAsSingleEvents() throws Exception {
        Session client = session();
        SplittableRandom random = new SplittableRandom(1);
        for (int percent : List.of(100, 50, 3)) {
            WatchEvents events = new WatchEvents();
            BitSet selected = new BitSet();
            for (int i = 0; i < 3000; i++) {
                String path = "/" + i + "x".repeat(random.nextInt(i % 500 == 0 ? 200_000 : 100));
                int index = events.add(new ServerMessage.Notification(EventType.DELETED, path, new Zxid(i)));
                selected.set(index, random.nextInt(100) < percent);
            }
            EventRun run = new EventRun(events, selected);
            listener.send(client.id, run);
            send(client.id, pong(7));
            for (ServerMessage.Notification event : run.notifications()) {
                JuteWriter expected = new JuteWriter();
                ClientCodec.writeMessage(event, expected);
                assertThat(client.readFrame()).isEqualTo(expected.toByteArray());
            }
            assertThat(client.readXid()).isEqualTo(7);
        }
        assertNothingIsCounted();
    }

    private static Response list() {
        JuteWriter names = new JuteWriter();
        names.writeBuffer(new byte[MEGABYTE]);
        return new Response.Names(new EncodedNames(1, names.toByteArray()));
    }

    private void sendMany(Session client, Supplier<Response> body) {
        for (int xid = 1; xid <= REPLIES; xid++) {
            send(client.id, new ServerMessage.Reply(xid, new Zxid(1), ErrorCode.OK, body.get()));
        }
    }

    private static void readMany(Session client) throws IOException {
        for (int xid = 1; xid <= REPLIES; xid++) {
            assertThat(client.readXid()).isEqualTo(xid);
        }
    }

    private void assertNothingIsCounted() {
        Eventually.holds("no memory is counted", () -> listener.outputMemory().ownBytes() == 0);
    }
}
