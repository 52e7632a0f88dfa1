package io.quorate.runtime.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import io.quorate.replica.ConnectionId;
import io.quorate.replica.Event;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LoneWriterTest {
    private static final Request WRITE = new Request.Delete("/a", -1);
    private static final Request READ = new Request.Watchable(OpCode.EXISTS, "/a", false);

    private final LoneWriter loneWriter = new LoneWriter();
    private long nowNanos;

    @Test
    void aWriterMayReadAndOthersMayPing() {
        assertThat(isAloneWith(from(1, WRITE), from(1, READ), from(2, new Request.Bare(OpCode.PING))))
                .isTrue();
    }

    @Test
    void anotherClientCountsUntilItPauses() {
        assertThat(isAloneWith(from(1, WRITE), from(2, READ))).isFalse();
        assertThat(isAloneWith(from(1, WRITE), from(2, WRITE))).isFalse();
        assertThat(isAloneWith(from(1, WRITE))).isTrue();
    }

    /// Its reads must not wait for the txns of another server's client.
    @Test
    void aFormerWriterCountsAsAnotherClient() {
        assertThat(isAloneWith(from(1, WRITE))).isTrue();
        assertThat(isAloneWith(from(1, READ))).isFalse();
    }

    @Test
    void aLargeBatchShowsLoad() {
        assertThat(isAloneWith(from(1, WRITE))).isTrue();
        assertThat(loneWriter.isAlone(Collections.nCopies(LoneWriter.MAX_EVENTS + 1, from(1, WRITE)), nowNanos))
                .isFalse();
    }

    private boolean isAloneWith(Event... repeated) {
        boolean isAlone = false;
        for (int i = 0; i < 20; i++) {
            nowNanos += LoneWriter.ACTIVE_NANOS / 10;
            isAlone = loneWriter.isAlone(List.of(repeated), nowNanos);
        }
        return isAlone;
    }

    private static Event from(long connection, Request request) {
        return new Event.ClientRequest(new ConnectionId(connection), 1, request);
    }
}
