package io.quorate.shell;

import io.quorate.shell.commands.Commands;
import io.quorate.shell.session.ExitCode;
import io.quorate.shell.session.ShellSession;
import java.io.BufferedReader;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// The interactive shell: prints a prompt, reads a line and runs its command, until `quit` or the end of the input.
record PromptLoop(ShellSession shell, Lines lines) {
    interface Lines {
        /// Prints the prompt and reads a line; null at the end of the input.
        @Nullable
        String next() throws IOException;
    }

    /// For a pipe or a file. `zkCli.sh` prints the prompt there as well, as scripts split the output at it.
    static PromptLoop reading(BufferedReader in, ShellSession shell) {
        return new PromptLoop(shell, () -> {
            shell.out().print(shell.isZkCli() ? new PromptText(shell, false).text() : "");
            shell.out().flush();
            return in.readLine();
        });
    }

    /// @return the exit code of the last command before `quit`
    int run() throws IOException {
        int last = ExitCode.OK;
        while (!shell.hasQuit()) {
            String line = lines.next();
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
}
