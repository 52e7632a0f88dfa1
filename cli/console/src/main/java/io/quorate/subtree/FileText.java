package io.quorate.subtree;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// The characters of a file in UTF-8, UTF-16 or UTF-32, without its byte-order mark. Bytes that are
/// invalid in that encoding are an error, and are never replaced.
///
/// A read returns at most one line, so {@link #line} locates errors that a parser does not locate.
final class FileText extends Reader {
    private static final int BUFFER_SIZE = 8192;

    private final InputStream file;
    private final CharsetDecoder decoder;
    private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_SIZE).flip();
    private final CharBuffer chars = CharBuffer.allocate(BUFFER_SIZE).flip();
    private final YamlFrame frame = new YamlFrame();
    private boolean begun;
    private boolean ended;
    private int line = 1;
    private int nextLine = 1;

    FileText(BufferedInputStream file) throws IOException {
        this.file = file;
        file.mark(Integer.BYTES);
        decoder = charsetOf(HexFormat.of().formatHex(file.readNBytes(Integer.BYTES)))
                .newDecoder();
        file.reset();
    }

    /// Both formats begin with a byte-order mark or with a character of ASCII.
    private static Charset charsetOf(String firstBytes) {
        if (firstBytes.matches("0000feff|000000..")) {
            return Charset.forName("UTF-32BE");
        }
        if (firstBytes.matches("fffe0000|..000000")) {
            return Charset.forName("UTF-32LE");
        }
        if (firstBytes.matches("(feff|00).*")) {
            return StandardCharsets.UTF_16BE;
        }
        return firstBytes.matches("(fffe|..00).*") ? StandardCharsets.UTF_16LE : StandardCharsets.UTF_8;
    }

    /// The line of the characters that were read last.
    int line() {
        return line;
    }

    @Override
    public int read(char[] into, int offset, int length) throws IOException {
        while (!chars.hasRemaining()) {
            if (!decode()) {
                if (frame.isCutShort()) {
                    throw new InvalidFileException(
                            line,
                            "the file was cut short: it lacks the line \"" + YamlFrame.LAST
                                    + "\". If you have removed that line yourself, add it again");
                }
                return -1;
            }
        }
        line = nextLine;
        int count = 0;
        while (count < length && chars.hasRemaining() && nextLine == line) {
            // The YAML parser fails if a surrogate pair crosses the end of its buffer.
            if (count > 0 && count == length - 1 && Character.isHighSurrogate(chars.charAt(0))) {
                break;
            }
            char next = chars.get();
            into[offset + count++] = next;
            frame.accept(next);
            if (next == '\n') {
                nextLine++;
            }
        }
        return count;
    }

    /// Returns false at the end of the file.
    private boolean decode() throws IOException {
        if (!ended) {
            bytes.compact();
            int count = file.read(bytes.array(), bytes.position(), bytes.remaining());
            ended = count < 0;
            bytes.position(bytes.position() + Math.max(0, count)).flip();
        }
        CoderResult result = decoder.decode(bytes, chars.clear(), ended);
        chars.flip();
        if (!chars.hasRemaining()) {
            // The characters before invalid bytes have been read by now, so the line is right.
            if (result.isError()) {
                throw new InvalidFileException(
                        nextLine, "the text is not valid " + decoder.charset() + "; save the file as UTF-8");
            }
            return !ended;
        }
        if (!begun && chars.charAt(0) == '\ufeff') {
            chars.get();
        }
        begun = true;
        return true;
    }

    @Override
    public void close() {
        // The stream belongs to the caller.
    }
}
