package io.quorate.shell;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.command.SavedText;
import io.quorate.shell.session.ShellSession;
import io.quorate.shell.session.ShellStyle;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// What one run of a shell left behind.
public record Outcome(String out, String err, int exitCode) {
    /// Runs our shell as `zkCli.sh` would.
    static Outcome of(String... arguments) throws IOException, InterruptedException {
        return of(ShellStyle.ZOOKEEPER, arguments);
    }

    static Outcome of(ShellStyle style, String... arguments) throws IOException, InterruptedException {
        return capture((out, err) -> ShellMain.run(arguments, style, false, out, err));
    }

    /// Runs `quorate shell` with this server.
    public static Outcome ofQuorate(String server, String... words) throws IOException, InterruptedException {
        return of(
                ShellStyle.QUORATE,
                Stream.concat(Stream.of("--server", server), Stream.of(words)).toArray(String[]::new));
    }

    /// Pipes lines into the prompt of a session.
    static Outcome ofLines(String lines, Shell<ShellSession> opener) throws IOException, InterruptedException {
        return ofBytes(lines.getBytes(UTF_8), UTF_8, opener);
    }

    /// @param usual the encoding that the shell expects
    static Outcome ofBytes(byte[] lines, Charset usual, Shell<ShellSession> opener)
            throws IOException, InterruptedException {
        return capture((out, err) -> {
            try (ShellSession shell = opener.start(out, err)) {
                return PromptLoop.reading(SavedText.reader(new ByteArrayInputStream(lines), usual), shell)
                        .run();
            }
        });
    }

    interface Shell<T> {
        T start(PrintStream out, PrintStream err) throws IOException, InterruptedException;
    }

    private static Outcome capture(Shell<Integer> shell) throws IOException, InterruptedException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = shell.start(new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8));
        return new Outcome(out.toString(UTF_8), err.toString(UTF_8), code);
    }

    static Outcome at(String server, List<String> words) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("-server", server));
        arguments.addAll(words);
        return of(arguments.toArray(new String[0]));
    }

    /// The output without what differs from run to run: events, which come when they come; zxids; times;
    /// the port.
    Outcome settled() {
        return new Outcome(settled(out), settled(err), exitCode);
    }

    /// Another thread tells of events, so they may come in the middle of a line that is printed in parts.
    private static String settled(String text) {
        return text.replaceAll("\\R(WATCHER::|WatchedEvent .*)\\R?", "")
                .replaceAll("(?m)^\\R", "")
                .replaceAll("Zxid = 0x[0-9a-f]+", "Zxid = 0x?")
                .replaceAll(
                        "(.time) = [A-Z][a-z]{2} [A-Z][a-z]{2} \\d\\d \\d\\d:\\d\\d:\\d\\d (\\S+) \\d{4}", "$1 = ? $2")
                .replaceAll("127\\.0\\.0\\.1:\\d+", "127.0.0.1:?");
    }
}
