package io.quorate.console;

import io.quorate.transport.web.WebResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/// The static files of the console, and the library that they import.
final class StaticFiles {
    private static final String OWN = "/console/";
    private static final String LIBRARY = "lib/";
    private static final String ABOUT_LIBRARY = "/META-INF/maven/org.webjars.npm/lit-html/pom.properties";

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml");

    private StaticFiles() {}

    /// Null if there is no such file.
    ///
    /// @param name relative to the path of the console; empty for its page
    static @Nullable WebResponse find(String name) {
        String wanted = name.isEmpty() ? "index.html" : name;
        String type = TYPES.get(wanted.substring(wanted.lastIndexOf('.') + 1));
        if (type == null || wanted.contains("..")) {
            return null;
        }
        byte[] bytes = read(wanted.startsWith(LIBRARY) ? library() + wanted.substring(LIBRARY.length()) : OWN + wanted);
        return bytes == null
                ? null
                : new WebResponse(
                        200,
                        type,
                        Map.of(
                                "cache-control", "no-cache",
                                "content-security-policy", "default-src 'self'",
                                "x-content-type-options", "nosniff",
                                "x-frame-options", "DENY"),
                        out -> out.write(bytes));
    }

    private static byte @Nullable [] read(String resource) {
        try (InputStream in = StaticFiles.class.getResourceAsStream(resource)) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + resource + " from the class path", e);
        }
    }

    /// The directory of the library, whose name contains its version.
    private static String library() {
        Properties about = new Properties();
        try (InputStream in = StaticFiles.class.getResourceAsStream(ABOUT_LIBRARY)) {
            about.load(in);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + ABOUT_LIBRARY, e);
        }
        return "/META-INF/resources/webjars/lit-html/" + about.getProperty("version") + "/";
    }
}
