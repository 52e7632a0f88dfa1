package io.quorate.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class ActiveClientsTest {
    private final ActiveClients activeClients = new ActiveClients();

    private void heard(int connection, long atMillis) {
        Request ping = new Request.PathOnly(OpCode.SYNC, "/");
        activeClients.record(
                List.of(new Event.ClientRequest(new ConnectionId(connection), 1, ping)),
                TimeUnit.MILLISECONDS.toNanos(atMillis));
    }

    private boolean isOneAtMost(long atMillis) {
        return activeClients.hasAtMostOne(TimeUnit.MILLISECONDS.toNanos(atMillis));
    }

    @Test
    void silentClientBecomesInactive() {
        heard(1, 100);
        assertThat(isOneAtMost(101)).isFalse();
        heard(1, 106);
        assertThat(isOneAtMost(106)).isTrue();
    }

    @Test
    void alternatingClientsStayActive() {
        for (int millis = 100; millis < 200; millis++) {
            heard(millis % 2, millis);
            assertThat(isOneAtMost(millis)).isFalse();
        }
    }
}
