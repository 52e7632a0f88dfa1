package io.quorate.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class PrintableTextTest {
    private static String shown(String text) {
        return PrintableText.lines(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void textStaysAsItIs() {
        assertThat(shown("日本 grün 😀\n\ttab")).isEqualTo("日本 grün 😀\n\ttab");
    }

    @Test
    void whatWouldChangeTheTerminalIsVisible() {
        assertThat(shown("\u001b[2J\u0007\r")).isEqualTo("\\x1b[2J\\x07\\x0d");
        assertThat(shown("\u009b31m \u202e")).isEqualTo("\\x9b31m \\u202e");
    }

    @Test
    void bytesThatAreNoTextAreVisible() {
        assertThat(PrintableText.lines(new byte[] {'a', (byte) 0xff, (byte) 0xc3, 'b', (byte) 0xe2, (byte) 0x82}))
                .isEqualTo("a\\xff\\xc3b\\xe2\\x82");
    }
}
