package io.quorate.transport.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.quorate.transport.RawClient;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/// Frames arrive in buffers that are split at any byte, as from a socket. The allocator counts the memory in use.
final class IncomingFramesTest {
    private static final int READ_BYTES = 64 << 10;

    private final UnpooledByteBufAllocator allocator = new UnpooledByteBufAllocator(false);
    private final IncomingFrames incoming = new IncomingFrames();

    private long heldBytes() {
        return allocator.metric().usedHeapMemory();
    }

    private ByteBuf read(byte[] bytes, int from, int length, int capacity) {
        return allocator.heapBuffer(capacity).writeBytes(bytes, from, length);
    }

    private void takeAll(List<byte[]> frames) {
        while (incoming.hasLength() && incoming.isComplete(incoming.length())) {
            frames.add(incoming.take(incoming.length()));
        }
    }

    /// 64 MB of frames, where each read ends in a partial frame.
    @Test
    void consumedBuffersAreReleasedDespitePartialFrames() {
        byte[] frame = RawClient.framed(new byte[10_000]);
        byte[] stream = new byte[READ_BYTES];
        List<byte[]> frames = new ArrayList<>();
        long sent = 0;
        long max = 0;
        for (int reads = 0; reads < 1000; reads++) {
            for (int i = 0; i < stream.length; i++) {
                stream[i] = frame[(int) ((sent + i) % frame.length)];
            }
            sent += stream.length;
            incoming.add(read(stream, 0, stream.length, READ_BYTES));
            takeAll(frames);
            max = Math.max(max, heldBytes());
        }
        assertThat(frames).hasSize((int) (sent / frame.length));
        assertThat(max).isLessThanOrEqualTo(2 * READ_BYTES);
        incoming.discard();
        assertThat(heldBytes()).isZero();
    }

    @Test
    void framesAreTheSameWhereverTheyWereCut() {
        Random random = new Random(1);
        List<byte[]> sent = new ArrayList<>();
        List<byte[]> received = new ArrayList<>();
        for (int i = 0; i < 2000; i++) {
            byte[] body = new byte[random.nextInt(40)];
            random.nextBytes(body);
            sent.add(body);
            byte[] frame = RawClient.framed(body);
            for (int from = 0; from < frame.length; ) {
                int length = 1 + random.nextInt(frame.length - from);
                incoming.add(read(frame, from, length, length + random.nextInt(20)));
                from += length;
                if (random.nextInt(3) == 0) {
                    takeAll(received);
                }
            }
        }
        takeAll(received);
        assertThat(received).usingElementComparator(Arrays::compare).isEqualTo(sent);
        assertThat(heldBytes()).isLessThanOrEqualTo(100);
    }

    /// Each byte arrives in its own buffer with spare capacity, as it may from the network.
    @Test
    void aFrameThatComesByteByByteTakesNotMuchMoreThanItsBytes() {
        byte[] frame = RawClient.framed(new byte[100_000]);
        for (int i = 0; i < frame.length - 1; i++) {
            incoming.add(read(frame, i, 1, 64));
        }
        assertThat(heldBytes()).isLessThan(2L * frame.length);
        incoming.add(read(frame, frame.length - 1, 1, 64));
        assertThat(incoming.take(incoming.length())).hasSize(100_000);
        assertThat(heldBytes()).isZero();
    }
}
