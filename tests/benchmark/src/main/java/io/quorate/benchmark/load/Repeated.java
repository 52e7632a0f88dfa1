package io.quorate.benchmark.load;

import io.quorate.protocol.client.Request;
import java.nio.ByteBuffer;
import java.util.List;

/// Cycles through a list of requests endlessly, and checks the replies.
public final class Repeated implements RequestSource {
    private final List<Template> templates;
    private final List<Expected> expected;
    private int next;

    /// A body of `bytes` bytes that begins with `start`.
    private record Expected(ByteBuffer start, int bytes) {}

    /// A request and the expected body of its reply.
    ///
    /// @param start the first bytes of the body; the rest is not checked
    /// @param bytes the length of the body
    public record Exchange(Request request, byte[] start, int bytes) {}

    public Repeated(List<Exchange> exchanges) {
        templates = exchanges.stream().map(Exchange::request).map(Template::of).toList();
        expected = exchanges.stream()
                .map(exchange -> new Expected(ByteBuffer.wrap(exchange.start()), exchange.bytes()))
                .toList();
    }

    @Override
    public boolean next(int xid, ByteBuffer out) {
        templates.get(next).put(xid, out);
        next = next + 1 == templates.size() ? 0 : next + 1;
        return true;
    }

    @Override
    public boolean accepts(int number, ByteBuffer in, int at, int bytes) {
        Expected wanted = expected.get(number % expected.size());
        return bytes == wanted.bytes()
                && in.slice(at, wanted.start().capacity()).equals(wanted.start());
    }
}
