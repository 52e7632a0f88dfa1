package io.quorate.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.protocol.client.ClientCodec;
import io.quorate.protocol.client.Request;
import io.quorate.protocol.client.ServerMessage;
import java.util.HexFormat;
import java.util.function.Consumer;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;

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

    public static byte[] frame(int xid, Request request) {
        return written(out -> ClientCodec.writeRequest(xid, request, out));
    }

    public static byte[] frame(ServerMessage message) {
        return written(out -> ClientCodec.writeMessage(message, out));
    }

    public static AbstractThrowableAssert<?, ?> assertMalformed(ThrowingCallable decoding) {
        return assertThatThrownBy(decoding).isInstanceOf(MalformedException.class);
    }

    /// For records with byte arrays, which `equals` compares by identity.
    public static void assertSameFields(@Nullable Object actual, Object expected) {
        assertThat(actual).usingRecursiveComparison().isEqualTo(expected);
    }
}
