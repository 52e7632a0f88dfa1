package io.quorate.command;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Text as editors and scripts save it. A byte-order mark decides the encoding, and is no part of the text.
public final class SavedText {
    /// Stands for invalid bytes. No valid input yields a lone surrogate, whereas U+FFFD can be data.
    private static final String INVALID = String.valueOf(Character.MIN_LOW_SURROGATE);

    private SavedText() {}

    /// Waits for the first byte only, so a program can write a line and wait for the answer. Check each line with
    /// {@link #isValid}.
    ///
    /// @param usual the encoding of a text without a byte-order mark
    public static BufferedReader reader(InputStream bytes, Charset usual) throws IOException {
        PushbackInputStream in = new PushbackInputStream(bytes);
        int first = in.read();
        if (first >= 0) {
            in.unread(first);
        }
        Charset charset = first >= 0xfe ? StandardCharsets.UTF_16 : first == 0xef ? StandardCharsets.UTF_8 : usual;
        BufferedReader reader = new BufferedReader(new InputStreamReader(
                in,
                charset.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .onUnmappableCharacter(CodingErrorAction.REPLACE)
                        .replaceWith(INVALID)));
        if (first == 0xef) {
            reader.mark(1);
            if (reader.read() != '\ufeff') {
                reader.reset();
            }
        }
        return reader;
    }

    /// Whether all bytes of a text from {@link #reader} were valid in its encoding.
    public static boolean isValid(String text) {
        return text.codePoints().noneMatch(c -> Character.getType(c) == Character.SURROGATE);
    }

    /// A whole file. Empty if it is neither UTF-8, nor UTF-16 with a byte-order mark.
    public static Optional<String> of(byte[] bytes) throws IOException {
        StringWriter text = new StringWriter();
        reader(new ByteArrayInputStream(bytes), StandardCharsets.UTF_8).transferTo(text);
        return Optional.of(text.toString()).filter(SavedText::isValid);
    }
}
