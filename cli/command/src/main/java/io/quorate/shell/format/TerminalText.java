package io.quorate.shell.format;

import io.quorate.command.PrintableText;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/// Text for a terminal. Control characters are written as `\x1b`, as data could otherwise change the terminal or hide
/// other output.
public final class TerminalText {
    private TerminalText() {}

    /// Bytes that are not UTF-8 are written as `\xff`.
    public static String of(byte[] data) {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(data);
        CharBuffer out = CharBuffer.allocate(data.length);
        StringBuilder text = new StringBuilder(data.length);
        while (true) {
            CoderResult result = decoder.decode(in, out, true);
            text.append(of(out.flip().toString()));
            out.clear();
            if (!result.isError()) {
                return text.toString();
            }
            for (int i = 0; i < result.length(); i++) {
                text.append("\\x%02x".formatted(in.get() & 0xff));
            }
            decoder.reset();
        }
    }

    public static String of(String text) {
        if (text.codePoints().allMatch(TerminalText::isHarmless)) {
            return text;
        }
        StringBuilder visible = new StringBuilder(text.length() + 10);
        text.codePoints().forEach(c -> {
            if (isHarmless(c)) {
                visible.appendCodePoint(c);
            } else {
                visible.append(c <= 0xff ? "\\x%02x".formatted(c) : PrintableText.escape(c));
            }
        });
        return visible.toString();
    }

    private static boolean isHarmless(int c) {
        return c == '\n' || c == '\t' || PrintableText.isPrintable(c);
    }
}
