package io.quorate.benchmark.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.Response;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Feeds replies to one client and checks its next request.
final class LockingTest {
    private static final Response EXISTS = new Response.StatOnly(Znodes.STAT);

    private final Locking client = new Locking("/lock");
    private int asked;

    private Request next() {
        ByteBuffer out = ByteBuffer.allocate(RequestSource.MAX_FRAME_BYTES);
        assertThat(client.next(++asked, out)).isTrue();
        out.flip();
        byte[] frame = new byte[out.getInt()];
        out.get(frame);
        return ClientCodec.readRequest(frame).request();
    }

    private boolean answer(Response body) {
        ByteBuffer in = ByteBuffer.wrap(Znodes.body(body));
        return client.accepts(asked, in, 0, in.capacity());
    }

    private void enqueueAsThird() {
        assertThat(next()).isInstanceOf(Request.Create.class);
        assertThat(answer(new Response.Path("/lock/lock-0000000003"))).isTrue();
        assertThat(next()).isEqualTo(new Request.Watchable(OpCode.GET_CHILDREN, "/lock", false));
    }

    private void watchTheSecond() {
        enqueueAsThird();
        assertThat(answer(new Response.Names(List.of("lock-0000000003", "lock-0000000001", "lock-0000000002"))))
                .isTrue();
        assertThat(next()).isEqualTo(new Request.Watchable(OpCode.EXISTS, "/lock/lock-0000000002", true));
    }

    @Test
    void theFirstInTheQueueHasTheLockAndGivesItBack() {
        assertThat(client.unfinished()).isFalse();
        enqueueAsThird();
        assertThat(client.unfinished()).isTrue();
        assertThat(answer(new Response.Names(List.of("lock-0000000003", "lock-0000000004"))))
                .isTrue();
        assertThat(next()).isEqualTo(new Request.Delete("/lock/lock-0000000003", -1));
        assertThat(answer(new Response.Empty())).isTrue();
        assertThat(client.unfinished()).isFalse();
    }

    @Test
    void aWaiterWatchesItsPredecessor() {
        watchTheSecond();
        assertThat(answer(EXISTS)).isTrue();
        assertThat(client.next(9, ByteBuffer.allocate(0))).isFalse();
        client.onWatchEvent();
        assertThat(next()).isEqualTo(new Request.Watchable(OpCode.GET_CHILDREN, "/lock", false));
    }

    @Test
    void theWatchMayFireBeforeItsAnswer() {
        watchTheSecond();
        client.onWatchEvent();
        assertThat(answer(EXISTS)).isTrue();
        assertThat(next()).isEqualTo(new Request.Watchable(OpCode.GET_CHILDREN, "/lock", false));
    }

    @Test
    void thePredecessorMayBeDeletedBeforeItIsWatched() {
        watchTheSecond();
        assertThat(client.acceptsError(asked, ErrorCode.NO_NODE.code())).isTrue();
        assertThat(next()).isEqualTo(new Request.Watchable(OpCode.GET_CHILDREN, "/lock", false));
    }

    @Test
    void aListingWithoutTheClientsZnodeIsRejected() {
        enqueueAsThird();
        assertThat(answer(new Response.Names(List.of("lock-0000000004")))).isFalse();
    }
}
