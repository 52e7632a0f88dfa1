package io.quorate.benchmark.load;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A tree with a thousand znodes below each parent: `/large/000017/000017432`. All have the same 100 bytes of data,
/// and a path of 23 characters.
public final class LargeTree {
    private static final String ROOT = "/large";
    private static final int CHILDREN = 1000;
    private static final int PARENT_DIGITS = 6;
    private static final int DIGITS = 9;
    private static final byte[] CONTENT =
            Arrays.copyOf("one of many".getBytes(StandardCharsets.US_ASCII), Znodes.CONTENT_BYTES);

    private LargeTree() {}

    /// The path of the znode with this number, from 0.
    public static String path(int number) {
        return parent(number) + String.format("/%0" + DIGITS + "d", number);
    }

    private static String parent(int number) {
        return ROOT + String.format("/%0" + PARENT_DIGITS + "d", number / CHILDREN);
    }

    /// Creates the root and the parents, which must exist before {@link #fill}.
    public static Script parents(int znodes) {
        return new Script(Stream.concat(
                        Stream.of(ROOT),
                        IntStream.iterate(0, first -> first < znodes, first -> first + CHILDREN)
                                .mapToObj(LargeTree::parent))
                .map(Znodes::create)
                .iterator());
    }

    /// Creates the znodes from `first` to `end`, exclusive.
    public static RequestSource fill(int first, int end) {
        var create = new Request.Create(OpCode.CREATE, path(0), CONTENT, List.copyOf(Acl.OPEN), 0, 0);
        return new Numbered(create, new byte[0], Integer.BYTES + path(0).length(), new InOrder(first, end));
    }

    /// Sets a watch on each znode, in order.
    public static RequestSource watch(int znodes) {
        return reads(true, new InOrder(0, znodes));
    }

    /// Endless getData requests for random znodes.
    public static RequestSource get(int znodes, int seed) {
        return reads(false, new RandomOrder(znodes, seed));
    }

    private static RequestSource reads(boolean watch, IntSupplier order) {
        byte[] start = ByteBuffer.allocate(Integer.BYTES + CONTENT.length)
                .putInt(CONTENT.length)
                .put(CONTENT)
                .array();
        return new Numbered(
                new Request.Watchable(OpCode.GET_DATA, path(0), watch), start, start.length + Znodes.STAT_BYTES, order);
    }

    /// Endless setData requests for random znodes.
    public static RequestSource set(int znodes, int seed) {
        return new Numbered(
                new Request.SetData(path(0), CONTENT, -1),
                new byte[0],
                Znodes.STAT_BYTES,
                new RandomOrder(znodes, seed));
    }

    private static final class InOrder implements IntSupplier {
        private final int end;
        private int next;

        private InOrder(int first, int end) {
            next = first;
            this.end = end;
        }

        @Override
        public int getAsInt() {
            return next < end ? next++ : -1;
        }
    }

    /// Deterministic for a seed, so that all servers get the same requests.
    private static final class RandomOrder implements IntSupplier {
        private final int znodes;
        private int state;

        private RandomOrder(int znodes, int seed) {
            this.znodes = znodes;
            state = seed + 1;
        }

        @Override
        public int getAsInt() {
            // Marsaglia's xorshift: cheap, and consecutive znodes are far apart in the tree.
            state ^= state << 13;
            state ^= state >>> 17;
            state ^= state << 5;
            return (int) (((state & 0xffff_ffffL) * znodes) >>> 32);
        }
    }

    /// Repeats one request with a different znode each time.
    private static final class Numbered implements RequestSource {
        private static final Template.NumberedPath PARENT =
                new Template.NumberedPath(ROOT.length() + 1 + PARENT_DIGITS, PARENT_DIGITS);
        private static final Template.NumberedPath CHILD = new Template.NumberedPath(PARENT.end() + 1 + DIGITS, DIGITS);

        private final Template template;
        private final ByteBuffer start;
        private final int bytes;
        private final IntSupplier order;

        /// @param order supplies the number of the next znode, or a negative number at the end
        private Numbered(Request request, byte[] start, int bytes, IntSupplier order) {
            template = Template.of(request);
            this.start = ByteBuffer.wrap(start);
            this.bytes = bytes;
            this.order = order;
        }

        @Override
        public boolean next(int xid, ByteBuffer out) {
            int number = order.getAsInt();
            if (number < 0) {
                return false;
            }
            int at = out.position();
            template.put(xid, out);
            PARENT.put(out, at, number / CHILDREN);
            CHILD.put(out, at, number);
            return true;
        }

        @Override
        public boolean accepts(int number, ByteBuffer in, int at, int length) {
            return length == bytes && in.slice(at, start.capacity()).equals(start);
        }
    }
}
