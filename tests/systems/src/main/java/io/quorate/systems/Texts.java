package io.quorate.systems;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;

/// Configuration files and HTTP replies.
final class Texts {
    /// The working directory. It is on the class path.
    static final Path HERE = Path.of("").toAbsolutePath();

    private Texts() {}

    /// Returns the path of the file.
    static String write(String name, String text) throws IOException {
        Path file = HERE.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        return Files.writeString(file, text).toString();
    }

    /// Writes lines of `key=value` in Hadoop's XML.
    static void writeSite(String name, String lines) throws IOException {
        String properties = lines.replaceAll("(.+?)=(.*)", "<property><name>$1</name><value>$2</value></property>");
        write(name, "<configuration>\n" + properties + "</configuration>\n");
    }

    static String get(String url) throws IOException {
        try (InputStream reply = URI.create(url).toURL().openStream()) {
            return new String(reply.readAllBytes(), UTF_8);
        }
    }
}
