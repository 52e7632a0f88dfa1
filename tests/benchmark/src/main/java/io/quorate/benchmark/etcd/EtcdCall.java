package io.quorate.benchmark.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.ReadOnlyHttp2Headers;
import io.netty.util.AsciiString;
import io.quorate.benchmark.load.Znodes;
import io.quorate.protocol.client.Request;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/// An encoded request of etcd's v3 API, and the check of its reply. The field numbers are those of `rpc.proto`.
public final class EtcdCall {
    /// gRPC puts a flag for compression and the length before each message.
    static final int PREFIX_BYTES = 1 + Integer.BYTES;

    private static final Http2Headers RANGE = headers("KV/Range");
    private static final Http2Headers PUT = headers("KV/Put");
    private static final Http2Headers DELETE_RANGE = headers("KV/DeleteRange");
    private static final Http2Headers COMPACT = headers("KV/Compact");
    private static final Http2Headers DEFRAGMENT = headers("Maintenance/Defragment");

    // Fields of requests.
    private static final int KEY = 1;
    private static final int VALUE = 2;
    private static final int RANGE_END = 2;
    private static final int SERIALIZABLE = 7;
    private static final int COMPACT_REVISION = 1;
    private static final int PHYSICAL = 2;

    // Fields of replies.
    private static final int HEADER = 1;
    private static final int HEADER_REVISION = 3;
    private static final int PAIR = 2;
    private static final int PAIR_VALUE = 5;
    private static final int DELETED = 2;

    private static final int DIGITS = 10;

    final Http2Headers headers;
    final byte[] body;
    final Check check;

    interface Check {
        /// @param revisionBefore the highest revision that the client had seen when it sent the request
        boolean accepts(Message reply, long revisionBefore);
    }

    private EtcdCall(Http2Headers headers, Message request, Check check) {
        this(headers, framed(request), check);
    }

    private EtcdCall(Http2Headers headers, byte[] body, Check check) {
        this.headers = headers;
        this.body = body;
        this.check = check;
    }

    /// The equivalent of a `setData`, or of a `getData` of the benchmark's content.
    public static EtcdCall like(Request request) {
        return request instanceof Request.SetData set
                ? put(Objects.requireNonNull(set.path()), Objects.requireNonNull(set.data()))
                : get(Objects.requireNonNull(((Request.Watchable) request).path()), true);
    }

    /// Puts new keys below a parent, with the same names and data as creates of znodes.
    public static Iterator<EtcdCall> creations(String parent, int limit) {
        EtcdCall first = put(parent + "/" + "0".repeat(DIGITS), Znodes.content(parent));
        // The key is the last field.
        return IntStream.range(0, limit)
                .mapToObj(number -> {
                    byte[] body = first.body.clone();
                    for (int at = body.length - 1, rest = number; rest > 0; at--, rest /= 10) {
                        body[at] = (byte) ('0' + rest % 10);
                    }
                    return new EtcdCall(PUT, body, first.check);
                })
                .iterator();
    }

    static EtcdCall put(String key, byte[] value) {
        Message request = Message.EMPTY.with(VALUE, value).with(KEY, key.getBytes(UTF_8));
        return new EtcdCall(PUT, request, (reply, revisionBefore) -> revision(reply) > revisionBefore);
    }

    /// @param serializable whether the member replies from its own state, as a ZooKeeper server does
    static EtcdCall get(String key, boolean serializable) {
        Message request = Message.EMPTY.with(KEY, key.getBytes(UTF_8)).with(SERIALIZABLE, serializable ? 1 : 0);
        ByteBuffer expected = ByteBuffer.wrap(Znodes.content(key));
        return new EtcdCall(
                RANGE,
                request,
                (reply, _) -> reply.part(PAIR).part(PAIR_VALUE).bytes().equals(expected));
    }

    /// Deletes the keys with a prefix, of which there must be `count`.
    ///
    /// @param onRevision gets the revision of the deletion
    static EtcdCall deleteAll(String prefix, long count, LongConsumer onRevision) {
        byte[] first = prefix.getBytes(UTF_8);
        byte[] end = Arrays.copyOf(first, first.length);
        end[end.length - 1]++;
        return new EtcdCall(DELETE_RANGE, Message.EMPTY.with(KEY, first).with(RANGE_END, end), (reply, _) -> {
            onRevision.accept(revision(reply));
            return reply.number(DELETED) == count;
        });
    }

    /// Removes the history before a revision. The reply comes when this member has removed it from its file.
    static EtcdCall compact(long revision) {
        return new EtcdCall(
                COMPACT, Message.EMPTY.with(COMPACT_REVISION, revision).with(PHYSICAL, 1), (_, _) -> true);
    }

    /// Shrinks the file of one member.
    static EtcdCall defragment() {
        return new EtcdCall(DEFRAGMENT, Message.EMPTY, (_, _) -> true);
    }

    static long revision(Message reply) {
        return reply.part(HEADER).number(HEADER_REVISION);
    }

    static byte[] framed(Message message) {
        byte[] bytes = message.toArray();
        return ByteBuffer.allocate(PREFIX_BYTES + bytes.length)
                .put((byte) 0)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    private static Http2Headers headers(String method) {
        return ReadOnlyHttp2Headers.clientHeaders(
                false,
                AsciiString.of("POST"),
                AsciiString.of("/etcdserverpb." + method),
                AsciiString.of("http"),
                AsciiString.of("localhost"),
                AsciiString.of("content-type"),
                AsciiString.of("application/grpc"),
                AsciiString.of("te"),
                AsciiString.of("trailers"));
    }
}
