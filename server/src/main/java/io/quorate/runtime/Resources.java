package io.quorate.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/// Reads files from the class path. A name without a leading slash is in the package of `owner`.
public final class Resources {
    private Resources() {}

    /// Null if there is no such file.
    public static byte @Nullable [] find(Class<?> owner, String name) {
        try (InputStream in = owner.getResourceAsStream(name)) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + name + " from the class path", e);
        }
    }

    public static String text(Class<?> owner, String name) {
        byte[] bytes = Objects.requireNonNull(find(owner, name), name + " is missing from the class path");
        return new String(bytes, StandardCharsets.UTF_8);
    }

    public static Properties properties(Class<?> owner, String name) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(text(owner, name)));
        } catch (IOException e) {
            throw new UncheckedIOException("reading from a string failed", e);
        }
        return properties;
    }
}
