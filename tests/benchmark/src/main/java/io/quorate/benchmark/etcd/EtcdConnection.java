package io.quorate.benchmark.etcd;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.Http2FrameAdapter;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.util.AsciiString;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import io.quorate.benchmark.load.Endpoint;
import io.quorate.benchmark.load.LoadFailure;
import io.quorate.benchmark.load.LoadStats;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/// One client's HTTP/2 connection to a member. Used only by its event loop, unless a method says otherwise.
final class EtcdConnection extends Http2FrameAdapter {
    private static final AsciiString STATUS = AsciiString.of("grpc-status");
    private static final AsciiString STATUS_MESSAGE = AsciiString.of("grpc-message");
    private static final AsciiString OK = AsciiString.of("0");
    private static final byte[] NOTHING = {};

    /// Large enough that flow control delays no reply.
    private static final int WINDOW_BYTES = 1024 * 1024;

    private final Endpoint member;
    private final Http2ConnectionHandler http2;
    private final IntObjectMap<Pending> inFlight = new IntObjectHashMap<>();

    /// Completes when the member has sent its settings, and fails with the connection.
    private final CompletableFuture<@Nullable Void> connected = new CompletableFuture<>();

    private @Nullable ChannelHandlerContext context;
    private @Nullable LoadFailure failure;
    private Work work = new Work(Collections.emptyIterator(), 0, 0, 0, new LoadStats(), connected);
    private long revision;

    /// The requests of one run.
    ///
    /// @param limit of requests in flight
    /// @param sendNanos no request is sent later than this after `beginNanos`
    /// @param done completes with the last reply
    record Work(
            Iterator<EtcdCall> calls,
            int limit,
            long beginNanos,
            long sendNanos,
            LoadStats stats,
            CompletableFuture<@Nullable Void> done) {}

    private static final class Pending {
        private final EtcdCall call;
        private final long sentNanos;
        private final long revisionBefore;
        private byte[] reply = NOTHING;

        Pending(EtcdCall call, long sentNanos, long revisionBefore) {
            this.call = call;
            this.sentNanos = sentNanos;
            this.revisionBefore = revisionBefore;
        }
    }

    EtcdConnection(Endpoint member) {
        this.member = member;
        http2 = new Http2ConnectionHandlerBuilder()
                .server(false)
                .initialSettings(
                        Http2Settings.defaultSettings().pushEnabled(false).initialWindowSize(WINDOW_BYTES))
                .gracefulShutdownTimeoutMillis(0)
                .frameListener(this)
                .build();
    }

    /// The pipeline of the connection. For any thread.
    ChannelHandler[] handlers() {
        return new ChannelHandler[] {
            http2,
            new ChannelInboundHandlerAdapter() {
                @Override
                public void channelInactive(ChannelHandlerContext ignored) {
                    fail("closed the connection with " + inFlight.size() + " requests in flight");
                }

                @Override
                public void exceptionCaught(ChannelHandlerContext ignored, Throwable cause) {
                    fail("failed: " + cause);
                }
            }
        };
    }

    /// For any thread.
    CompletableFuture<@Nullable Void> connected() {
        return connected;
    }

    void fail(String what) {
        if (failure == null) {
            failure = new LoadFailure("etcd at " + member + " " + what);
        }
        work.done().completeExceptionally(failure);
    }

    @Override
    public void onSettingsRead(ChannelHandlerContext ctx, Http2Settings settings) {
        context = ctx;
        connected.complete(null);
    }

    /// Switches to new work. All earlier requests must have their replies.
    void begin(Work newWork) {
        work = newWork;
        if (failure != null) {
            work.done().completeExceptionally(failure);
            return;
        }
        ChannelHandlerContext ctx = Objects.requireNonNull(context);
        send(ctx, System.nanoTime());
        ctx.channel().flush();
    }

    /// Does not flush: the codec does that once after all replies of a read.
    private void send(ChannelHandlerContext ctx, long now) {
        while (inFlight.size() < work.limit()
                && now - work.beginNanos() < work.sendNanos()
                && work.calls().hasNext()) {
            EtcdCall call = work.calls().next();
            int stream = http2.connection().local().incrementAndGetNextStreamId();
            inFlight.put(stream, new Pending(call, now, revision));
            var _ = http2.encoder().writeHeaders(ctx, stream, call.headers, 0, false, ctx.newPromise());
            var _ = http2.encoder()
                    .writeData(ctx, stream, Unpooled.wrappedBuffer(call.body), 0, true, ctx.newPromise());
        }
        if (inFlight.isEmpty()) {
            work.done().complete(null);
        }
    }

    @Override
    public int onDataRead(ChannelHandlerContext ctx, int stream, ByteBuf data, int padding, boolean last) {
        Pending pending = inFlight.get(stream);
        int length = data.readableBytes();
        if (pending != null) {
            pending.reply = Arrays.copyOf(pending.reply, pending.reply.length + length);
            data.getBytes(data.readerIndex(), pending.reply, pending.reply.length - length, length);
        }
        if (last) {
            fail("ended a reply without a status");
        }
        return length + padding;
    }

    @Override
    public void onHeadersRead(
            ChannelHandlerContext ctx,
            int stream,
            Http2Headers headers,
            int dependency,
            short weight,
            boolean exclusive,
            int padding,
            boolean last) {
        Pending pending = last ? inFlight.remove(stream) : null;
        if (pending == null) {
            return;
        }
        long now = System.nanoTime();
        CharSequence status = headers.get(STATUS);
        if (status == null || !OK.contentEquals(status)) {
            work.stats().recordError(headers.get(STATUS_MESSAGE, "no message") + " (gRPC status " + status + ")");
        } else if (fits(pending)) {
            work.stats().recordSuccess(now - pending.sentNanos);
        } else {
            work.stats().recordError("not an answer to its request");
        }
        send(ctx, now);
    }

    private boolean fits(Pending pending) {
        int length = pending.reply.length - EtcdCall.PREFIX_BYTES;
        ByteBuffer bytes = ByteBuffer.wrap(pending.reply);
        if (length < 0 || bytes.get(0) != 0 || bytes.getInt(1) != length) {
            return false;
        }
        var reply = new Message(bytes.slice(EtcdCall.PREFIX_BYTES, length));
        try {
            revision = Math.max(revision, EtcdCall.revision(reply));
            return pending.call.check.accepts(reply, pending.revisionBefore);
        } catch (IllegalArgumentException | IndexOutOfBoundsException | BufferUnderflowException _) {
            return false;
        }
    }

    @Override
    public void onRstStreamRead(ChannelHandlerContext ctx, int stream, long errorCode) {
        // A server may also reset a stream after its complete reply.
        if (inFlight.containsKey(stream)) {
            fail("reset a request with HTTP/2 error " + errorCode);
        }
    }
}
