package io.quorate.protocol;

import java.util.HexFormat;
import java.util.function.Consumer;

/// Converts between bytes and hex text for tests.
public final class Bytes {
    private Bytes() {}

    /// Parses hex text, ignoring whitespace and `|`.
    public static byte[] hex(String text) {
        return HexFormat.of().parseHex(text.replaceAll("[\\s|]", ""));
    }

    public static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    public static byte[] written(Consumer<JuteWriter> write) {
        JuteWriter out = new JuteWriter();
        write.accept(out);
        return out.toByteArray();
    }
}
