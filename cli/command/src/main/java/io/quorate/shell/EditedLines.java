package io.quorate.shell;

import io.quorate.command.TerminalWriter;
import io.quorate.shell.session.ShellSession;
import io.quorate.shell.session.ShellStyle;
import java.io.IOException;
import java.nio.file.Path;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.LineReaderImpl;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;

/// Lines typed at a terminal, with editing, completion and history. Only this class and those that it uses need JLine,
/// so it is loaded only for interactive use.
final class EditedLines implements PromptLoop.Lines, AutoCloseable {
    private final Terminal terminal;
    private final LineReader reader;
    private final PromptText prompt;
    private final boolean leavesOnInterrupt;
    private volatile boolean asking;

    /// From now on, the events and the questions of `shell` go to the terminal.
    EditedLines(ShellSession shell) throws IOException {
        prompt = new PromptText(shell, TerminalWriter.wantsColours());
        // Otherwise JLine asks the terminal how wide it shows emoji, and over a slow connection the answer arrives as
        // typed text.
        terminal = TerminalBuilder.builder().system(true).graphemeCluster(false).build();
        leavesOnInterrupt = shell.style() == ShellStyle.ZOOKEEPER;
        LineReaderBuilder builder = LineReaderBuilder.builder()
                .terminal(terminal)
                .appName("quorate")
                .parser((line, cursor, ignored) -> TypedLine.parse(line, cursor))
                .completer(new WordCompleter(shell))
                // An exclamation mark is data too.
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true);
        Path file = shell.style() == ShellStyle.QUORATE ? HistoryFile.create(System.getenv()) : null;
        if (file != null) {
            builder.history(new HistoryFile())
                    .variable(LineReader.HISTORY_FILE, file)
                    .variable(LineReader.HISTORY_SIZE, HistoryFile.MAX_LINES)
                    .variable(LineReader.HISTORY_FILE_SIZE, HistoryFile.MAX_LINES);
        }
        reader = builder.build();
        shell.printEventsWith(line -> {
            // The prompt of `quorate shell` shows the state of the session, so it is printed anew.
            if (!shell.isZkCli() && !asking && reader instanceof LineReaderImpl typed) {
                typed.setPrompt(prompt.text());
            }
            reader.printAbove(line);
        });
        shell.useTerminal(this::answer);
        // For Ctrl-C during a command; the reader has its own handler while a line is typed.
        Thread typing = Thread.currentThread();
        terminal.handle(Terminal.Signal.INT, ignored -> typing.interrupt());
    }

    @Override
    public @Nullable String next() {
        return read(prompt.text());
    }

    private @Nullable String read(String text) {
        while (true) {
            try {
                // Ctrl-C may have come when the command had just ended.
                Thread.interrupted();
                return reader.readLine(text);
            } catch (UserInterruptException e) {
                // Ctrl-C discards the line.
                if (e.getPartialLine().isBlank()) {
                    if (leavesOnInterrupt) {
                        return null;
                    }
                    terminal.writer().println("Ctrl-D or `quit` leaves the shell.");
                }
            } catch (EndOfFileException ignored) {
                return null;
            }
        }
    }

    /// Answers are not part of the history.
    private @Nullable String answer(String question) {
        asking = true;
        reader.setVariable(LineReader.DISABLE_HISTORY, true);
        try {
            return read(question);
        } finally {
            asking = false;
            reader.setVariable(LineReader.DISABLE_HISTORY, false);
        }
    }

    @Override
    public void close() throws IOException {
        terminal.close();
    }
}
