package io.quorate.acceptance.differential;

import io.quorate.protocol.client.Request;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/// Corrupts the bytes of requests.
final class Corrupter {
    private static final List<Integer> NUMBERS =
            List.of(-1, -2, 0, 1, 1000, 0x00FF_FFFF, Integer.MAX_VALUE, Integer.MIN_VALUE);

    private final RandomGenerator random;
    private final ArgumentGenerator arguments;

    Corrupter(RandomGenerator random, ArgumentGenerator arguments) {
        this.random = random;
        this.arguments = arguments;
    }

    Frame of(Frame frame) {
        byte[] body = frame.body().clone();
        int begin = begin(frame);
        int places = body.length - begin - Integer.BYTES + 1;
        return switch (random.nextInt(4)) {
            case 0 -> frame.corrupted(Arrays.copyOf(body, body.length + random.nextInt(1, 9)), "with more bytes");
            case 1 -> body.length == 0 ? frame : frame.corrupted(cut(body), "cut short");
            case 2 -> places < 1 ? frame : frame.corrupted(withNumber(body, begin), "of another length");
            default ->
                places < 1 ? frame : frame.corrupted(withNumber(body, begin + random.nextInt(places)), "garbled");
        };
    }

    /// Skips the relative zxid: a corrupted value would mean different things, as the servers' zxids differ.
    private static int begin(Frame frame) {
        return frame.request() instanceof Request.SetWatches ? Long.BYTES : 0;
    }

    private byte[] cut(byte[] body) {
        return Arrays.copyOf(body, random.nextInt(body.length));
    }

    private byte[] withNumber(byte[] body, int at) {
        ByteBuffer.wrap(body).putInt(at, arguments.oneOf(NUMBERS));
        return body;
    }
}
