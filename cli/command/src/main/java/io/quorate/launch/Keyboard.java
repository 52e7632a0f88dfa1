package io.quorate.launch;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.util.Queue;

/// Commands that a user types while an ensemble is up.
final class Keyboard {
    private static final String KNOWN = "Known here are: stop N, kill N, start N, leader N, quit.";

    private Keyboard() {}

    sealed interface Request {
        record Start(int id) implements Request {}

        record Stop(int id, boolean force) implements Request {}

        record Lead(int id) implements Request {}

        /// @param answer printed in reply; may be empty
        record Nothing(String answer) implements Request {}
    }

    /// Reads lines until the end of the input, in a daemon thread.
    static void listen(Queue<String> lines, Screen screen) {
        Thread.ofPlatform().daemon().name("keyboard").start(() -> {
            try (var in = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()))) {
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    screen.lineTyped();
                    lines.add(line);
                }
            } catch (IOException e) {
                // The terminal was closed.
            }
        });
    }

    static boolean isQuit(String line) {
        return line.strip().matches("quit|exit|q");
    }

    static Request parse(String line, int servers) {
        String[] words = line.strip().split("\\s+", -1);
        if (words[0].isEmpty()) {
            return new Request.Nothing("");
        }
        if (words.length != 2) {
            return new Request.Nothing(KNOWN);
        }
        int id;
        try {
            id = Integer.parseInt(words[1]);
        } catch (NumberFormatException e) {
            return new Request.Nothing(KNOWN);
        }
        if (id < 1 || id > servers) {
            return new Request.Nothing("There is no server " + id + "; there are 1 to " + servers + ".");
        }
        return switch (words[0]) {
            case "start" -> new Request.Start(id);
            case "stop" -> new Request.Stop(id, false);
            case "kill" -> new Request.Stop(id, true);
            case "leader" -> new Request.Lead(id);
            default -> new Request.Nothing(KNOWN);
        };
    }
}
