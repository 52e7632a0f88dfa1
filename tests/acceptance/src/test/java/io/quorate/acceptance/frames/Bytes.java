package io.quorate.acceptance.frames;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/// Builds frames, valid or not.
final class Bytes {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    /// A handshake up to its password.
    static Bytes handshake(int version, long zxid, int timeout, long session) {
        return new Bytes().number(version).longNumber(zxid).number(timeout).longNumber(session);
    }

    /// A valid handshake for a new session.
    static byte[] newSession(int timeout) {
        return handshake(0, 0, timeout, 0).zeroPassword().one(0).framed();
    }

    /// Begins a request.
    static Bytes header(int xid, int type) {
        return new Bytes().number(xid).number(type);
    }

    Bytes number(int value) {
        return raw(ByteBuffer.allocate(Integer.BYTES).putInt(value).array());
    }

    Bytes longNumber(long value) {
        return raw(ByteBuffer.allocate(Long.BYTES).putLong(value).array());
    }

    Bytes one(int value) {
        return raw((byte) value);
    }

    Bytes raw(byte... some) {
        bytes.writeBytes(some);
        return this;
    }

    Bytes repeated(int value, int times) {
        for (int i = 0; i < times; i++) {
            one(value);
        }
        return this;
    }

    /// A string or a buffer, its length first.
    Bytes text(String text) {
        byte[] utf8 = text.getBytes(StandardCharsets.UTF_8);
        return number(utf8.length).raw(utf8);
    }

    /// `world:anyone` with all permissions.
    Bytes openAcl() {
        return number(1).number(31).text("world").text("anyone");
    }

    Bytes zeroPassword() {
        return number(16).repeated(0, 16);
    }

    byte[] unframed() {
        return bytes.toByteArray();
    }

    byte[] framed() {
        return new Bytes().number(bytes.size()).raw(unframed()).unframed();
    }
}
