package io.quorate.transport.quorum;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.util.concurrent.TimeUnit;

/// Detects progress on a link during a long message, so that a slow peer is not taken for a dead one. Owned by
/// the link's event loop.
///
/// A write that completes immediately is no sign of life: the OS buffers megabytes even for a stopped process.
/// A write that completes later is one, because the peer has freed space by reading.
final class LinkActivity extends ChannelOutboundHandlerAdapter {
    private static final long BETWEEN_BEATS_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /// Longer buffers are written in pieces, since only the completion of a write can be observed.
    private static final int PIECE_BYTES = 16 << 10;

    private final Runnable beat;
    private final ChannelFutureListener taken = this::taken;
    private long lastNanos = System.nanoTime() - BETWEEN_BEATS_NANOS;
    private boolean flushing;
    private boolean streaming;

    /// @param beat called when bytes have moved, at a limited rate
    LinkActivity(Runnable beat) {
        this.beat = beat;
    }

    /// While a snapshot is streamed, every completed write counts, since encoding it may be the slow part.
    void streams(boolean snapshot) {
        streaming = snapshot;
    }

    /// Reports that a part of a message was received or sent.
    void moved() {
        long now = System.nanoTime();
        if (now - lastNanos >= BETWEEN_BEATS_NANOS) {
            lastNanos = now;
            beat.run();
        }
    }

    private void taken(ChannelFuture written) {
        if (written.isSuccess() && (streaming || !flushing)) {
            moved();
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof ByteBuf bytes) {
            while (bytes.readableBytes() > PIECE_BYTES) {
                var unused = context.write(bytes.readRetainedSlice(PIECE_BYTES)).addListener(taken);
            }
        }
        var unused = context.write(message, promise.unvoid()).addListener(taken);
    }

    @Override
    public void flush(ChannelHandlerContext context) {
        flushing = true;
        try {
            context.flush();
        } finally {
            flushing = false;
        }
    }
}
