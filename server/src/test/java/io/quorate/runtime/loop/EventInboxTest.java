package io.quorate.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.OpCode;
import io.quorate.model.Zxid;
import io.quorate.protocol.client.Request;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import io.quorate.replica.LinkId;
import io.quorate.transport.accounts.ClientAccount;
import io.quorate.transport.accounts.RequestScheduler;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
final class EventInboxTest {
    private static final ConnectionId LOUD = new ConnectionId(1);
    private static final ConnectionId QUIET = new ConnectionId(2);

    private final EventInbox inbox = new EventInbox(() -> false);
    private final RequestScheduler.Sender sender =
            new RequestScheduler.Sender(new ClientAccount("a"), Integer.MAX_VALUE);

    @Test
    void lightClientWaitsOneTurnPerOtherClient() {
        for (int xid = 1; xid <= 1000; xid++) {
            inbox.post(request(LOUD, xid));
        }
        inbox.post(request(QUIET, 1));

        assertThat(take(RequestScheduler.TURN_EVENTS + 1))
                .startsWith(request(LOUD, 1))
                .endsWith(request(QUIET, 1));
        assertThat(take(2))
                .containsExactly(
                        request(LOUD, RequestScheduler.TURN_EVENTS + 1),
                        request(LOUD, RequestScheduler.TURN_EVENTS + 2));
    }

    @Test
    void whileTheDiskIsBehindOnlyWritesAndTheRequestsAfterThemWait() {
        Event write = new Event.ClientRequest(LOUD, 1, new Request.Delete("/a", -1));
        inbox.post(List.of(write, request(LOUD, 2), request(QUIET, 1)));

        assertThat(inbox.hasMore(false)).isTrue();
        assertThat(take(0)).containsExactly(request(QUIET, 1));
        assertThat(take(0)).isEmpty();
        assertThat(inbox.hasMore(false)).isFalse();
        assertThat(take(10)).containsExactly(write, request(LOUD, 2));

        inbox.post(request(LOUD, 3));
        assertThat(take(10)).containsExactly(request(LOUD, 3));
    }

    @Test
    void newClientIsServedInTheNextRound() {
        for (int xid = 1; xid <= 100; xid++) {
            inbox.post(request(LOUD, xid));
        }
        assertThat(take(10)).hasSize(10);
        inbox.post(request(QUIET, 1));

        assertThat(take(RequestScheduler.TURN_EVENTS + 1)).contains(request(QUIET, 1));
    }

    @Test
    void eventsOfAConnectionStayInOrder() {
        List<Event> said = new ArrayList<>();
        for (int xid = 1; xid <= 20; xid++) {
            said.add(request(LOUD, xid));
            inbox.post(request(LOUD, xid));
            inbox.post(request(QUIET, xid));
        }
        said.add(new Event.ClientDisconnected(LOUD));
        inbox.post(new Event.ClientDisconnected(LOUD));

        List<Event> heard = new ArrayList<>();
        for (List<Event> some = take(7); !some.isEmpty(); some = take(7)) {
            heard.addAll(some);
        }
        assertThat(heard).hasSize(41).containsSubsequence(said);
    }

    @Test
    void aTurnFollowsTheQueuedEventsOfItsConnection() {
        postTurn(new ArrayDeque<>(List.of(request(LOUD, 1), request(LOUD, 2))));
        assertThat(take(1)).containsExactly(request(LOUD, 1));
        postTurn(new ArrayDeque<>(List.of(request(QUIET, 1))));
        postTurn(new ArrayDeque<>(List.of(request(LOUD, 3))));

        assertThat(take(10)).containsExactly(request(LOUD, 2), request(LOUD, 3), request(QUIET, 1));
        assertThat(inbox.hasMore(true)).isFalse();
    }

    @Test
    void aClosedConnectionKeepsItsRoomUntilItsRequestsAreTaken() {
        List<String> returned = new ArrayList<>();
        inbox.post(List.of(request(LOUD, 1), request(LOUD, 2)));
        inbox.postLast(new Event.ClientDisconnected(LOUD), () -> returned.add("room"));

        assertThat(take(1)).hasSize(1);
        assertThat(returned).isEmpty();
        assertThat(take(2)).containsExactly(request(LOUD, 2), new Event.ClientDisconnected(LOUD));
        assertThat(returned).hasSize(1);
    }

    @Test
    void peersAndTheStorageNeedNotWaitForTheirTurn() {
        for (int xid = 1; xid <= 100; xid++) {
            inbox.post(request(LOUD, xid));
        }
        Event lost = new Event.LinkLost(new LinkId(1));
        Event flushed = new Event.LogFlushed(new Zxid(1));
        inbox.post(lost);
        inbox.postWithoutBlocking(flushed);

        assertThat(take(1)).containsExactly(lost, flushed, request(LOUD, 1));
    }

    @Test
    void eventsOfOneReadStayInOrderAndWakeUpOnce() {
        List<Event> together =
                List.of(new Event.LearnerConnected(new LinkId(1)), request(LOUD, 1), new Event.LinkLost(new LinkId(1)));
        List<String> rings = new ArrayList<>();
        inbox.setWakeUp(() -> rings.add("rung"));
        inbox.post(together);

        assertThat(rings).hasSize(1);
        assertThat(take(1)).containsExactly(together.get(0), together.get(2), together.get(1));
    }

    @Test
    void queuedEventsCanBeTakenAfterClose() {
        inbox.post(request(LOUD, 1));
        inbox.close();
        inbox.post(request(LOUD, 2));

        assertThat(take(10)).containsExactly(request(LOUD, 1));
        assertThat(take(10)).isEmpty();
        assertThat(inbox.hasMore(true)).isFalse();
    }

    @Test
    void wakesUpOnceUntilTheConsumerFindsItEmpty() {
        List<String> rings = new ArrayList<>();
        inbox.post(request(LOUD, 1));
        inbox.setWakeUp(() -> rings.add("ring"));
        inbox.post(request(LOUD, 2));
        assertThat(rings).hasSize(1);

        assertThat(take(1)).hasSize(1);
        assertThat(inbox.hasMore(true)).isTrue();
        assertThat(take(1)).hasSize(1);
        inbox.post(request(LOUD, 3));
        assertThat(rings).hasSize(1);

        assertThat(take(1)).hasSize(1);
        assertThat(inbox.hasMore(true)).isFalse();
        inbox.post(request(LOUD, 4));
        assertThat(rings).hasSize(2);
    }

    @Test
    void fullInboxBlocksProducersOnlyBriefly() {
        for (int xid = 1; xid <= 16 * 1024 + 1; xid++) {
            inbox.post(request(LOUD, xid));
        }
        int taken = 0;
        while (inbox.hasMore(true)) {
            taken += take(1000).size();
        }
        assertThat(taken).isEqualTo(16 * 1024 + 1);
    }

    private List<Event> take(int max) {
        return inbox.take(max).events();
    }

    private void postTurn(ArrayDeque<Event.FromClient> events) {
        inbox.postTurn(events, sender, System.nanoTime());
    }

    private static Event.ClientRequest request(ConnectionId connection, int xid) {
        return new Event.ClientRequest(connection, xid, new Request.Bare(OpCode.PING));
    }
}
