package io.quorate.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;

/// Asks the user before something is changed.
public final class Confirmation {
    private static final int MAX_BYTES = 1_000;

    private Confirmation() {}

    /// Blocks for a line of standard input. True for `y` and `yes`; at the end of the input the answer is no.
    public static boolean ask(PrintWriter out) {
        out.print("Do it? [y/N] ");
        out.flush();
        String answer = line();
        return answer.equalsIgnoreCase("y") || answer.equalsIgnoreCase("yes");
    }

    private static String line() {
        InputStream in = System.in;
        StringBuilder line = new StringBuilder();
        try {
            // Read byte by byte, because the rest of the input answers the next question.
            for (int next = in.read(); next >= 0 && next != '\n' && line.length() < MAX_BYTES; next = in.read()) {
                line.append(new String(new byte[] {(byte) next}, StandardCharsets.ISO_8859_1));
            }
        } catch (IOException ignored) {
            // Standard input is closed.
        }
        return line.toString().strip();
    }
}
