package io.quorate.transport.web;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.DateFormatter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.Date;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Writes one reply. A reply that fits into one piece has a `Content-Length`, and is handed to the event loop without
/// waiting. A longer one is streamed in chunks, each after the previous one has been written.
final class WebOutput extends OutputStream {
    private static final int PIECE_BYTES = 64 << 10;

    private static final long WRITE_TIMEOUT_MILLIS = TimeUnit.SECONDS.toMillis(30);

    private final Channel channel;
    private final HttpVersion version;
    private final WebResponse response;
    private final boolean last;
    private final int pieceBytes;
    private ByteBuf piece = Unpooled.buffer();

    /// The latest write; null until the headers are sent.
    private @Nullable ChannelFuture written;

    /// @param version the client's HTTP version; before 1.1, closing the connection marks the end of a long reply
    /// @param last whether the connection closes after this reply
    WebOutput(Channel channel, HttpVersion version, WebResponse response, boolean last) {
        this.channel = channel;
        this.version = version;
        this.response = response;
        this.last = last;
        // The event loop cannot wait for its own writes.
        pieceBytes = channel.eventLoop().inEventLoop() ? Integer.MAX_VALUE : PIECE_BYTES;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int copied = 0;
        while (copied < length) {
            if (piece.readableBytes() == pieceBytes) {
                flush();
            }
            int fits = Math.min(length - copied, pieceBytes - piece.readableBytes());
            piece.writeBytes(bytes, offset + copied, fits);
            copied += fits;
        }
    }

    @Override
    public void flush() throws IOException {
        if (written == null) {
            DefaultHttpResponse head = new DefaultHttpResponse(version, HttpResponseStatus.valueOf(response.status()));
            setHeaders(head.headers());
            HttpUtil.setTransferEncodingChunked(head, version.equals(HttpVersion.HTTP_1_1));
            var _ = channel.write(head);
        } else {
            await(written);
        }
        written = channel.writeAndFlush(new DefaultHttpContent(piece));
        piece = Unpooled.buffer();
    }

    /// Returns the message that ends the reply, which the caller must write.
    LastHttpContent end() throws IOException {
        if (written != null) {
            await(written);
            return new DefaultLastHttpContent(piece);
        }
        DefaultFullHttpResponse whole =
                new DefaultFullHttpResponse(version, HttpResponseStatus.valueOf(response.status()), piece);
        setHeaders(whole.headers());
        HttpUtil.setContentLength(whole, piece.readableBytes());
        return whole;
    }

    private void setHeaders(HttpHeaders headers) {
        response.headers().forEach(headers::set);
        headers.set(HttpHeaderNames.CONTENT_TYPE, response.type());
        // quorate doctor compares clocks with it.
        headers.set(HttpHeaderNames.DATE, DateFormatter.format(Date.from(Instant.now())));
        if (last) {
            headers.set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        }
    }

    private static void await(ChannelFuture written) throws IOException {
        if (!written.awaitUninterruptibly(WRITE_TIMEOUT_MILLIS)) {
            throw new IOException("the peer has read nothing for " + WRITE_TIMEOUT_MILLIS + " ms");
        }
        if (!written.isSuccess()) {
            throw new IOException("the peer has closed the connection", written.cause());
        }
    }
}
