package io.quorate.harness;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// Sends a four-letter word to a local server and reads the reply until the server closes the connection.
public final class FourLetterWord {
    private static final int TIMEOUT_MILLIS = 5_000;

    private FourLetterWord() {}

    public static String ask(int port, String word) throws IOException {
        try (var socket = new FrameSocket(port, TIMEOUT_MILLIS)) {
            socket.sendBytes(word.getBytes(StandardCharsets.US_ASCII));
            return socket.readToTheEnd();
        }
    }

    /// The value of the first line `name: value`.
    public static Optional<String> field(String reply, String name) {
        return reply.lines()
                .filter(line -> line.startsWith(name + ": "))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst();
    }
}
