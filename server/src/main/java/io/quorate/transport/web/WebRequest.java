package io.quorate.transport.web;

import java.io.InputStream;
import java.net.InetAddress;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An HTTP request. If a parameter or a header is repeated, its first value is used.
///
/// @param method in upper case: `GET`
/// @param path decoded, without the query
/// @param parameters the decoded query parameters
/// @param headers by their lower-case names
/// @param subject the subject of the client's certificate; null without one
/// @param body readable until the reply is complete; if it is not read to its end, the connection is closed
public record WebRequest(
        String method,
        String path,
        Map<String, String> parameters,
        Map<String, String> headers,
        InetAddress from,
        @Nullable String subject,
        InputStream body) {
    public @Nullable String header(String name) {
        return headers.get(name);
    }
}
