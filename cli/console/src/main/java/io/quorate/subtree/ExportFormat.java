package io.quorate.subtree;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.util.Locale;

/// The syntax of an exported file.
public enum ExportFormat {
    JSON,
    YAML;

    private static final int LOOK_AHEAD_BYTES = 4096;

    /// Blanks, and the bytes of byte order marks and of UTF-16.
    private static final String IGNORED = " \t\r\n\0\u00ef\u00bb\u00bf\u00fe\u00ff";

    public static ExportFormat ofName(String file) {
        String lower = file.toLowerCase(Locale.ROOT);
        return lower.endsWith(".yaml") || lower.endsWith(".yml") ? YAML : JSON;
    }

    /// JSON if it begins with a brace, or with a comment that its parser will name. The stream stays at its beginning.
    static ExportFormat ofContent(BufferedInputStream file) throws IOException {
        file.mark(LOOK_AHEAD_BYTES);
        byte[] beginning = file.readNBytes(LOOK_AHEAD_BYTES);
        file.reset();
        for (byte one : beginning) {
            if (IGNORED.indexOf(one & 0xff) < 0) {
                return one == '{' || one == '/' ? JSON : YAML;
            }
        }
        return JSON;
    }

    /// Without the library's limit on the length of a string, which exported files exceed.
    public JsonFactory factory() {
        StreamReadConstraints constraints = StreamReadConstraints.builder()
                .maxStringLength(Integer.MAX_VALUE)
                .build();
        return this == JSON
                ? JsonFactory.builder().streamReadConstraints(constraints).build()
                : YAMLFactory.builder().build();
    }
}
