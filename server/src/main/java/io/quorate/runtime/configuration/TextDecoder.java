package io.quorate.runtime.configuration;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// Decodes small hand-edited files, and tolerates what editors, shells and operating systems put into them.
final class TextDecoder {
    /// Unicode spaces and invisible characters, which come with text that is copied from web pages.
    private static final Pattern UNICODE_SPACES = Pattern.compile("[\\u00a0\\u2000-\\u200a\\u202f\\u205f\\u3000]");

    private static final Pattern INVISIBLE = Pattern.compile("[\\u200b-\\u200f\\u2060\\ufeff]");

    private TextDecoder() {}

    /// Decodes UTF-8 or UTF-16, with or without a byte-order mark. Falls back to ISO 8859-1, which ZooKeeper uses.
    static String decode(byte[] bytes) {
        String text = decode(bytes, isUtf16(bytes) ? utf16Charset(bytes) : StandardCharsets.UTF_8);
        return INVISIBLE.matcher(UNICODE_SPACES.matcher(text).replaceAll(" ")).replaceAll("");
    }

    private static String decode(byte[] bytes, Charset charset) {
        try {
            return charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            // Notepad's "ANSI" is the code page of the system, such as GBK.
            String fallback = WindowsPaths.IS_WINDOWS ? System.getProperty("native.encoding") : "ISO-8859-1";
            return new String(bytes, Charset.forName(fallback, StandardCharsets.ISO_8859_1));
        }
    }

    /// Whether the bytes are UTF-16, which PowerShell and some Windows editors write.
    static boolean isUtf16(byte[] bytes) {
        boolean hasByteOrderMark =
                bytes.length > 1 && Math.min(bytes[0], bytes[1]) == -2 && Math.max(bytes[0], bytes[1]) == -1;
        return hasByteOrderMark || (bytes.length > 1 && (bytes[0] == 0) != (bytes[1] == 0));
    }

    private static Charset utf16Charset(byte[] bytes) {
        return bytes[0] == -2 || bytes[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
    }

    /// Returns a UTF-8 name as ZooKeeper and release 0.1.0 read it: decoded as ISO 8859-1.
    static String asLatin1(String name) {
        return new String(name.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /// Strips surrounding quotes and a trailing comment. The properties syntax supports neither.
    static String stripQuotesAndComment(String value) {
        if (value.startsWith("\"") || value.startsWith("'")) {
            int end = value.indexOf(value.charAt(0), 1);
            String rest = value.substring(end + 1).strip();
            return end > 0 && (rest.isEmpty() || rest.startsWith("#"))
                    ? value.substring(1, end).strip()
                    : value;
        }
        int hashIndex = value.indexOf('#');
        while (hashIndex > 0 && !Character.isWhitespace(value.charAt(hashIndex - 1))) {
            hashIndex = value.indexOf('#', hashIndex + 1);
        }
        return hashIndex < 0 ? value : value.substring(0, hashIndex).strip();
    }
}
