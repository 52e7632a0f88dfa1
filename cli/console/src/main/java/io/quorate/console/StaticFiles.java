package io.quorate.console;

import io.quorate.runtime.Resources;
import io.quorate.transport.web.WebResponse;
import java.util.Map;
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
        String resource = wanted.startsWith(LIBRARY) ? library() + wanted.substring(LIBRARY.length()) : OWN + wanted;
        byte[] bytes = Resources.find(StaticFiles.class, resource);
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

    /// The directory of the library, whose name contains its version.
    private static String library() {
        String version = Resources.properties(StaticFiles.class, ABOUT_LIBRARY).getProperty("version");
        return "/META-INF/resources/webjars/lit-html/" + version + "/";
    }
}
