package io.quorate.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

final class DelayLineTest {
    private static final long MILLI = 1_000_000;

    private static ByteBuffer bytes(int count) {
        return ByteBuffer.allocate(count);
    }

    @Test
    void bytesArriveAfterTheDelay() {
        var line = new DelayLine(0);
        assertThat(line.dueNanos()).isEqualTo(Long.MAX_VALUE);
        line.add(bytes(10), 5 * MILLI, 40 * MILLI, 0);
        line.add(bytes(20), 6 * MILLI, 40 * MILLI, 0);
        line.end(7 * MILLI, 40 * MILLI);
        assertThat(line.dueNanos()).isEqualTo(45 * MILLI);
        line.removeFirst();
        assertThat(line.dueNanos()).isEqualTo(46 * MILLI);
        assertThat(line.first().remaining()).isEqualTo(20);
        assertThat(line.isAtEnd()).isFalse();
        line.removeFirst();
        assertThat(line.dueNanos()).isEqualTo(47 * MILLI);
        assertThat(line.isAtEnd()).isTrue();
    }

    @Test
    void nothingIsSentBeforeTheHandshakeEnds() {
        var line = new DelayLine(20 * MILLI);
        line.add(bytes(1), 0, 10 * MILLI, 0);
        assertThat(line.dueNanos()).isEqualTo(30 * MILLI);
    }

    @Test
    void aThrottledLineSerializesChunksAndLimitsItsBacklog() {
        var line = new DelayLine(0);
        line.add(bytes(3_000), 0, MILLI, 1_000_000);
        assertThat(line.hasRoom(0)).isTrue();
        line.add(bytes(4_000), 0, MILLI, 1_000_000);
        assertThat(line.dueNanos()).isEqualTo(4 * MILLI);
        assertThat(line.hasRoom(0)).isFalse();
        assertThat(line.hasRoom(line.roomAtNanos())).isTrue();
        line.removeFirst();
        assertThat(line.dueNanos()).isEqualTo(8 * MILLI);
    }

    @Test
    void bytesInFlightAreBounded() {
        var line = new DelayLine(0);
        int pieces = 0;
        while (line.hasRoom(0)) {
            line.add(bytes(1 << 20), 0, 500 * MILLI, 0);
            pieces++;
        }
        assertThat(pieces).isEqualTo(4);
        line.removeFirst();
        assertThat(line.hasRoom(0)).isTrue();
    }
}
