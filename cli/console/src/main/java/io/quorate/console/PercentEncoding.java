package io.quorate.console;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lets a search find what the pages show: they decode percent-encoded names, such as Dubbo's.
final class PercentEncoding {
    private PercentEncoding() {}

    /// Decodes a name, or each name of a path. A name with a malformed escape stays as it is, and so does a plus sign.
    static String decode(String path) {
        return path.indexOf('%') < 0
                ? path
                : Stream.of(path.split("/", -1))
                        .map(PercentEncoding::decodeName)
                        .collect(Collectors.joining("/"));
    }

    private static String decodeName(String name) {
        try {
            return URLDecoder.decode(name.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException ignored) {
            return name;
        }
    }
}
