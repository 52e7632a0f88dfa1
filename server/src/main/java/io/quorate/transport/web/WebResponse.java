package io.quorate.transport.web;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/// An HTTP reply.
///
/// @param status such as 200
/// @param type the media type of the content
/// @param headers all except `Content-Type` and `Content-Length`
public record WebResponse(int status, String type, Map<String, String> headers, Content content) {
    /// The body, which is written once. A small body is sent whole, a larger one in chunks; `flush` sends a chunk.
    public interface Content {
        /// @throws IOException from `out`, if the client has disconnected
        void writeTo(OutputStream out) throws IOException;
    }

    public static WebResponse text(int status, String type, String text) {
        return text(status, type, Map.of(), text);
    }

    public static WebResponse text(int status, String type, Map<String, String> headers, String text) {
        return new WebResponse(
                status, type + "; charset=utf-8", headers, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }
}
