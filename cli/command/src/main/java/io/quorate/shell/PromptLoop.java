package io.quorate.shell;

import io.quorate.client.ConnectionState;
import io.quorate.shell.commands.Commands;
import io.quorate.shell.session.ExitCode;
import io.quorate.shell.session.ShellSession;
import io.quorate.shell.session.ShellStyle;
import java.io.IOException;

/// The interactive shell: prints a prompt, reads a line and runs its command, until `quit` or the end of the input.
///
/// @param colours whether the prompt has colours
record PromptLoop(ShellSession shell, LineSource lines, boolean colours) {
    private static final String GREEN = "\u001b[32m";
    private static final String YELLOW = "\u001b[33m";
    private static final String RED = "\u001b[31m";
    private static final String PLAIN = "\u001b[0m";

    /// @return the exit code of the last command before `quit`
    int run() throws IOException {
        int last = ExitCode.OK;
        while (!shell.hasQuit()) {
            String line = lines.next(text());
            if (line == null) {
                break;
            }
            if (!line.isBlank()) {
                int code = type(line);
                last = shell.hasQuit() ? last : code;
            }
        }
        return last;
    }

    /// Ctrl-C interrupts the command, not the shell.
    private int type(String line) {
        try {
            return Commands.type(line, shell);
        } catch (InterruptedException ignored) {
            shell.out().println();
            return ExitCode.FAILED;
        }
    }

    private String text() {
        if (shell.style() == ShellStyle.QUORATE) {
            return lines instanceof PlainLines ? "" : new OwnPrompt(shell, colours).text();
        }
        return "[zk: " + shell.servers() + "(" + coloured(shell.state()) + ") "
                + shell.history().count() + "] ";
    }

    private String coloured(ConnectionState state) {
        if (!colours) {
            return state.name();
        }
        String colour = switch (state) {
            case CONNECTED -> GREEN;
            case CONNECTING, CONNECTEDREADONLY -> YELLOW;
            case CLOSED, AUTH_FAILED, EXPIRED -> RED;
        };
        return colour + state.name() + PLAIN;
    }
}
