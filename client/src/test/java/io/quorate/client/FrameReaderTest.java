package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.protocol.JuteWriter;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class FrameReaderTest {
    private static final int MAX_BYTES = 200_000;

    private static FrameReader reader(byte[] stream, int maxReadBytes) {
        var in = new FilterInputStream(new ByteArrayInputStream(stream)) {
            @Override
            public int read(byte[] into, int from, int length) throws IOException {
                return super.read(into, from, Math.min(length, maxReadBytes));
            }
        };
        return new FrameReader(in, MAX_BYTES);
    }

    private static byte[] stream(List<byte[]> frames) {
        JuteWriter out = new JuteWriter();
        frames.forEach(out::writeBuffer);
        return out.toByteArray();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 1000, Integer.MAX_VALUE})
    void framesAroundTheSizeOfTheBufferArriveWhole(int maxReadBytes) throws IOException {
        Random random = new Random(1);
        List<byte[]> frames = new ArrayList<>();
        for (int bytes : new int[] {65_530, 0, 1, 65_536, 65_537, 7, MAX_BYTES, 70_000, 40_000, 40_000, 0}) {
            frames.add(new byte[bytes]);
            random.nextBytes(frames.getLast());
        }
        FrameReader reader = reader(stream(frames), maxReadBytes);

        for (byte[] frame : frames) {
            assertThat(reader.next().readRest()).isEqualTo(frame);
        }
        assertThat(reader.isReceiving()).isFalse();
        assertThatExceptionOfType(EOFException.class).isThrownBy(reader::next);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 100_000})
    void aPartOfAFrameIsNoFrame(int bytes) throws IOException {
        byte[] whole = stream(List.of(new byte[1], new byte[1], new byte[bytes]));
        FrameReader reader = reader(Arrays.copyOf(whole, whole.length - 1), Integer.MAX_VALUE);

        reader.next();
        assertThat(reader.hasFrame()).isTrue();
        reader.next();
        assertThat(reader.hasFrame()).isFalse();
        assertThatExceptionOfType(EOFException.class).isThrownBy(reader::next);
        assertThat(reader.isReceiving()).isTrue();
    }

    @Test
    void aLengthBeyondTheLimitIsRejected() {
        assertThatIOException()
                .isThrownBy(reader(stream(List.of(new byte[MAX_BYTES + 1])), 100)::next)
                .withMessageContaining("jute.maxbuffer");
        assertThatIOException()
                .isThrownBy(reader(new byte[] {-1, -1, -1, -1}, 100)::next)
                .withMessageContaining("-1 bytes");
    }
}
