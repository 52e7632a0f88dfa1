package io.quorate.transport.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.EventType;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.ServerMessage;
import io.quorate.transport.ClientPortFixture;
import io.quorate.transport.TestLimits;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The test plays the replica, and controls the clock.
final class ResponseDispatcherTest extends ClientPortFixture {
    private static final int REQUESTS_PER_CLIENT = 20;

    @SuppressWarnings("NullAway.Init")
    private Session first;

    /// Read before any message is sent, so that no delay has expired at this time.
    private long now;

    @BeforeEach
    void connectFirstClient() throws Exception {
        start(TestLimits.of());
        first = sendRequests();
        now = System.nanoTime();
    }

    @Test
    void repliesAreNotDelayedUnderLightLoad() throws Exception {
        answer(1);
        assertThat(listener.wakeAtNanos()).isEqualTo(Long.MAX_VALUE);
        assertThat(first.readXid()).isEqualTo(1);
    }

    @Test
    void repliesAreDelayedUnderLoadIfMoreArePending() throws Exception {
        createLoad();
        answer(1);
        answer(2);
        long end = listener.wakeAtNanos();
        assertThat(end).isGreaterThan(now).isLessThan(Long.MAX_VALUE);
        listener.flush(end);
        assertThat(listener.wakeAtNanos()).isEqualTo(Long.MAX_VALUE);
        assertThat(first.readXid()).isEqualTo(1);
        assertThat(first.readXid()).isEqualTo(2);
    }

    @Test
    void theLastPendingReplyIsNotDelayed() throws Exception {
        createLoad();
        for (int xid = 1; xid <= REQUESTS_PER_CLIENT; xid++) {
            answer(xid);
        }
        assertThat(listener.wakeAtNanos()).isEqualTo(Long.MAX_VALUE);
        assertThat(first.readXid()).isEqualTo(1);
    }

    @Test
    void aNotificationFlushesEarlierReplies() throws Exception {
        createLoad();
        answer(1);
        listener.send(first.id, new ServerMessage.Notification(EventType.DELETED, "/a", new Zxid(5)));
        listener.flush(now);
        assertThat(listener.wakeAtNanos()).isEqualTo(Long.MAX_VALUE);
        assertThat(first.readXid()).isEqualTo(1);
        assertThat(first.readXid()).isEqualTo(ClientCodec.NOTIFICATION_XID);
    }

    private void createLoad() throws Exception {
        for (int asked = REQUESTS_PER_CLIENT;
                asked < ResponseDispatcher.MANY_REQUESTS + REQUESTS_PER_CLIENT;
                asked += REQUESTS_PER_CLIENT) {
            Session _ = sendRequests();
        }
    }

    /// Opens a session, and sends several requests that stay unanswered.
    private Session sendRequests() throws IOException, InterruptedException {
        Session client = session();
        for (int xid = 1; xid <= REQUESTS_PER_CLIENT; xid++) {
            client.submit(xid, PING);
        }
        return client;
    }

    private void answer(int xid) {
        listener.send(first.id, pong(xid));
        listener.flush(now);
    }
}
