package io.quorate.benchmark.load;

import io.quorate.model.Acl;
import io.quorate.model.OpCode;
import io.quorate.protocol.client.Request;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A tree with a thousand znodes below each parent: `/large/000017/000017432`. All have the same 100 bytes of data,
/// and a path of 23 characters.
public final class LargeTree {
    public static final String ROOT = "/large";
    private static final int CHILDREN = 1000;
    private static final int PARENT_DIGITS = 6;
    private static final int DIGITS = 9;
    private static final int FILLING_CLIENTS = 20;
    private static final int FILLING_IN_FLIGHT = 50;

    /// ZooKeeper keeps a snapshot for every 100,000 txns or fewer. Ten million single creates would leave over 80 GB.
    private static final int MAX_SINGLE_CREATES = 1_000_000;

    private static final int CREATES_PER_MULTI = 100;
    private static final byte[] CONTENT =
            Arrays.copyOf("one of many".getBytes(StandardCharsets.US_ASCII), Znodes.CONTENT_BYTES);

    private LargeTree() {}

    /// The path of the znode with this number, from 0.
    static String path(int number) {
        return parent(number) + "/" + padded(number, DIGITS);
    }

    private static String parent(int number) {
        return ROOT + "/" + padded(number / CHILDREN, PARENT_DIGITS);
    }

    /// `String.format` would take seconds for the millions of paths that a {@link Crowd} watches.
    private static String padded(int number, int digits) {
        String text = Integer.toString(number);
        return "0".repeat(digits - text.length()) + text;
    }

    /// Creates the tree.
    public static void create(Endpoint leader, int znodes) throws IOException {
        Stream<String> parents = IntStream.iterate(0, first -> first < znodes, first -> first + CHILDREN)
                .mapToObj(LargeTree::parent);
        Stream<Request> creates = Stream.concat(Stream.of(ROOT), parents).map(Znodes::create);
        Generator.complete("creating the parents", leader, 1, FILLING_IN_FLIGHT, _ -> new Script(creates.iterator()));
        if (znodes > MAX_SINGLE_CREATES) {
            createInMultis(leader, znodes);
            return;
        }
        Generator.complete(
                "filling the tree",
                leader,
                FILLING_CLIENTS,
                FILLING_IN_FLIGHT,
                client -> fill(client * znodes / FILLING_CLIENTS, (client + 1) * znodes / FILLING_CLIENTS));
    }

    private static void createInMultis(Endpoint leader, int znodes) throws IOException {
        Iterator<Request> multis = IntStream.iterate(0, first -> first < znodes, first -> first + CREATES_PER_MULTI)
                .<Request>mapToObj(first -> new Request.Multi(
                        OpCode.MULTI,
                        IntStream.range(first, Math.min(first + CREATES_PER_MULTI, znodes))
                                .mapToObj(LargeTree::createOf)
                                .toList()))
                .iterator();
        Generator.complete("filling the tree", leader, 1, FILLING_IN_FLIGHT, _ -> new Script(multis));
        // The header of a multi's reply has no error, even if the multi has failed.
        Stream<Request> reads = IntStream.iterate(0, first -> first < znodes, first -> first + CREATES_PER_MULTI)
                .mapToObj(number -> new Request.Watchable(OpCode.EXISTS, path(number), false));
        Generator.complete("checking the tree", leader, 1, FILLING_IN_FLIGHT, _ -> new Script(reads.iterator()));
    }

    private static Request createOf(int number) {
        return new Request.Create(OpCode.CREATE, path(number), CONTENT, List.copyOf(Acl.OPEN), 0, 0);
    }

    /// Creates the znodes from `first` to `end`, exclusive.
    private static RequestSource fill(int first, int end) {
        return new Numbered(
                createOf(0), new byte[0], Integer.BYTES + path(0).length(), end - first, sent -> first + sent);
    }

    /// Endless getData requests for random znodes.
    public static RequestSource get(int znodes, int seed) {
        byte[] start = ByteBuffer.allocate(Integer.BYTES + CONTENT.length)
                .putInt(CONTENT.length)
                .put(CONTENT)
                .array();
        var get = new Request.Watchable(OpCode.GET_DATA, path(0), false);
        return new Numbered(get, start, start.length + Znodes.STAT_BYTES, Integer.MAX_VALUE, atRandom(znodes, seed));
    }

    /// `count` setData requests for random znodes.
    public static RequestSource set(int znodes, int seed, int count) {
        var set = new Request.SetData(path(0), CONTENT, -1);
        return new Numbered(set, new byte[0], Znodes.STAT_BYTES, count, atRandom(znodes, seed));
    }

    /// Deterministic for a seed, so that all servers get the same requests.
    private static IntUnaryOperator atRandom(int znodes, int seed) {
        var random = new SplittableRandom(seed);
        return _ -> random.nextInt(znodes);
    }

    /// Repeats one request with a different znode each time.
    private static final class Numbered implements RequestSource {
        private static final Template.NumberedPath PARENT =
                new Template.NumberedPath(ROOT.length() + 1 + PARENT_DIGITS, PARENT_DIGITS);
        private static final Template.NumberedPath CHILD = new Template.NumberedPath(PARENT.end() + 1 + DIGITS, DIGITS);

        private final Template template;
        private final ByteBuffer start;
        private final int bytes;
        private final int count;
        private final IntUnaryOperator order;
        private int sent;

        /// @param order returns the number of the next znode, given the number of requests so far
        private Numbered(Request request, byte[] start, int bytes, int count, IntUnaryOperator order) {
            template = Template.of(request);
            this.start = ByteBuffer.wrap(start);
            this.bytes = bytes;
            this.count = count;
            this.order = order;
        }

        @Override
        public boolean next(int xid, ByteBuffer out) {
            if (sent == count) {
                return false;
            }
            int number = order.applyAsInt(sent++);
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
