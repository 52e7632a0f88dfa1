package io.quorate.transport.accounts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RequestSchedulerTest {
    private final RequestScheduler scheduler = new RequestScheduler();

    private static ClientAccount costing(int micros) {
        ClientAccount account = new ClientAccount("a");
        for (int i = 0; i < 50; i++) {
            account.onProcessed(1, micros * 1000L);
        }
        return account;
    }

    private void send(ClientAccount account, int connection, int requests, int timeoutMillis) {
        ArrayDeque<Event.FromClient> events = new ArrayDeque<>();
        for (int xid = 0; xid < requests; xid++) {
            events.add(new Event.ClientRequest(new ConnectionId(connection), xid, new Request.Bare(OpCode.PING)));
        }
        scheduler.add(events, new RequestScheduler.Sender(account, timeoutMillis), 0);
    }

    /// The connection of each event.
    private List<Long> take(int batches, long atMillis) {
        Batch batch = new Batch(new ArrayList<>());
        for (int i = 0; i < batches; i++) {
            scheduler.takeInto(batch, 1000, atMillis * 1_000_000);
        }
        return batch.events().stream()
                .map(event -> ((Event.FromClient) event).connection().value())
                .toList();
    }

    private void flood() {
        ClientAccount noisy = costing(2000);
        for (int connection = 1; connection <= 50; connection++) {
            send(noisy, connection, 10, 30_000);
        }
    }

    @Test
    void aQuietClientIsNextEvenAfterAPauseOfTheProcessInItsTurn() {
        flood();
        ClientAccount quiet = costing(5);
        quiet.onProcessed(1, 500_000_000);

        for (int i = 0; i < 3; i++) {
            assertThat(take(1, 0)).hasSize(1);
            send(quiet, 0, 1, 30_000);
            assertThat(take(1, 0)).startsWith(0L);
        }
    }

    @Test
    void oneConnectionGetsAsMuchTimeAsFiftyWithExpensiveRequests() {
        flood();
        send(costing(20), 0, 10_000, 30_000);

        List<Long> taken = take(100, 0);

        long cheap = taken.stream().filter(connection -> connection == 0).count();
        assertThat(cheap * 20.0 / ((taken.size() - cheap) * 2000)).isBetween(0.9, 1.1);
    }

    @Test
    void aClientInDebtIsServedAfterASixthOfItsTimeout() {
        flood();
        send(costing(5_000_000), 0, 2, 6_000);

        assertThat(take(20, 0)).containsOnlyOnce(0L);
        assertThat(take(20, 999)).doesNotContain(0L);
        assertThat(take(1, 1001)).contains(0L);
    }
}
