package io.quorate.transport.web;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.ReferenceCountUtil;
import io.quorate.transport.EventLoops;
import io.quorate.transport.tls.Encryption;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One HTTP connection. Requests are handled one at a time, each on its own thread unless it is quick. The next is not
/// read until the reply is complete. Everything else runs on the event loop.
final class WebConnection extends ChannelDuplexHandler {
    private static final Logger LOG = LoggerFactory.getLogger(WebConnection.class);

    /// Proxies send the whole URL as the target of a request.
    private static final Pattern SCHEME_AND_HOST = Pattern.compile("^https?://[^/?]*", Pattern.CASE_INSENSITIVE);

    private final WebHandler handler;

    /// The body of the current request; null between requests.
    private @Nullable WebBody body;

    /// Whether a read has been requested and has not delivered a message yet.
    private boolean readPending;

    private int pendingWrites;
    private long lastProgressNanos = System.nanoTime();

    WebConnection(WebHandler handler) {
        this.handler = handler;
    }

    /// Whether the next step is the peer's: to send a request or more of one, or to read the reply.
    boolean isWaitingForPeer() {
        return body == null || readPending || pendingWrites > 0;
    }

    /// When the connection was opened, a part of a request was decoded, or a part of a reply was written.
    long lastProgressNanos() {
        return lastProgressNanos;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        pendingWrites++;
        lastProgressNanos = System.nanoTime();
        var _ = context.write(message, promise).addListener(ignored -> pendingWrites--);
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        read(context);
    }

    @Override
    public void read(ChannelHandlerContext context) {
        readPending = true;
        context.read();
    }

    /// The last read may have been too short to decode a message.
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (readPending) {
            context.read();
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        readPending = false;
        lastProgressNanos = System.nanoTime();
        try {
            if (message instanceof HttpRequest request) {
                begin(context.channel(), request);
            } else if (message instanceof HttpContent content) {
                if (body == null) {
                    // The end of a request that has already been answered.
                    read(context);
                } else {
                    body.add(content);
                }
            }
        } finally {
            ReferenceCountUtil.release(message);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (body != null) {
            body.onDisconnect();
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent && body == null) {
            var _ = context.close();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        LOG.debug("Closed the connection from {}", context.channel().remoteAddress(), cause);
        var _ = context.close();
    }

    private void begin(Channel channel, HttpRequest request) {
        WebBody requestBody = new WebBody(channel, request);
        body = requestBody;
        if (!requestBody.hasUnread() && handler.isQuick(path(request))) {
            answer(channel, request, requestBody);
        } else {
            Thread.ofVirtual().name("web").start(() -> answer(channel, request, requestBody));
        }
    }

    /// The next request is read only when the reply is written. A peer that does not read it counts as idle.
    private void finish(Channel channel, Object end, boolean keepAlive) {
        EventLoops.execute(channel.eventLoop(), () -> {
            body = null;
            var _ = channel.writeAndFlush(end).addListener(written -> {
                var _ = keepAlive && written.isSuccess() ? channel.read() : channel.close();
            });
        });
    }

    private void answer(Channel channel, HttpRequest request, WebBody body) {
        boolean decoded = request.decoderResult().isSuccess();
        HttpVersion version = decoded ? request.protocolVersion() : HttpVersion.HTTP_1_1;
        try {
            WebResponse response = decoded ? response(channel, request, body, handler) : errorResponse(request);
            boolean keepAlive = decoded
                    && !body.hasUnread()
                    && version.equals(HttpVersion.HTTP_1_1)
                    && HttpUtil.isKeepAlive(request);
            WebOutput out = new WebOutput(channel, version, response, !keepAlive);
            response.content().writeTo(out);
            LastHttpContent end = out.end();
            if (body.hasUnread()) {
                var _ = channel.writeAndFlush(end);
                body.discardRest();
                finish(channel, Unpooled.EMPTY_BUFFER, false);
            } else {
                finish(channel, end, keepAlive);
            }
            return;
        } catch (IOException e) {
            LOG.debug("Aborted the reply to {} {}", request.method(), path(request), e);
        } catch (RuntimeException e) {
            LOG.error("Failed while writing the reply to {} {}", request.method(), path(request), e);
        }
        var _ = channel.close();
    }

    private static WebResponse response(Channel channel, HttpRequest request, WebBody body, WebHandler handler)
            throws IOException {
        WebRequest translated;
        try {
            translated = translate(channel, request, body);
        } catch (IllegalArgumentException e) {
            return WebResponse.text(
                    400,
                    "text/plain",
                    "The URL has a % without two hexadecimal digits. Write a percent sign as %25.\n");
        }
        try {
            return handler.answer(translated);
        } catch (RuntimeException e) { // a failing handler must not break the other routes
            LOG.error("Cannot answer {} {}", request.method(), path(request), e);
            return WebResponse.text(500, "text/plain", "The server failed to answer; its log says why.\n");
        }
    }

    private static WebResponse errorResponse(HttpRequest request) {
        Throwable cause = request.decoderResult().cause();
        if (cause instanceof TooLongHttpLineException) {
            return WebResponse.text(414, "text/plain", "The address is too long.\n");
        }
        return cause instanceof TooLongHttpHeaderException
                ? WebResponse.text(431, "text/plain", "The headers are too long.\n")
                : WebResponse.text(400, "text/plain", "This is not HTTP: " + cause.getMessage() + "\n");
    }

    /// @throws IllegalArgumentException if the URL has an invalid percent escape
    private static WebRequest translate(Channel channel, HttpRequest request, WebBody body) {
        QueryStringDecoder query = target(request);
        Map<String, String> parameters = new HashMap<>();
        Map<String, String> headers = new HashMap<>();
        query.parameters().forEach((name, values) -> parameters.put(name, values.getFirst()));
        request.headers()
                .forEach(header -> headers.putIfAbsent(header.getKey().toLowerCase(Locale.ROOT), header.getValue()));
        return new WebRequest(
                request.method().name(),
                query.path(),
                parameters,
                headers,
                ((InetSocketAddress) channel.remoteAddress()).getAddress(),
                Encryption.subject(channel),
                body);
    }

    /// The path without the query, which may contain secrets.
    private static String path(HttpRequest request) {
        return target(request).rawPath();
    }

    private static QueryStringDecoder target(HttpRequest request) {
        return new QueryStringDecoder(SCHEME_AND_HOST.matcher(request.uri()).replaceFirst(""));
    }
}
