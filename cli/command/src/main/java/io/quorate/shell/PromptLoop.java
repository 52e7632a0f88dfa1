package io.quorate.shell;

import io.quorate.shell.commands.Commands;
import io.quorate.shell.session.ExitCode;
import io.quorate.shell.session.ShellSession;
import java.io.IOException;

/// The interactive shell: prints a prompt, reads a line and runs its command, until `quit` or the end of the input.
///
/// @param colours whether the prompt has colours
record PromptLoop(ShellSession shell, LineSource lines, boolean colours) {

    /// @return the exit code of the last command before `quit`
    int run() throws IOException {
        int last = ExitCode.OK;
        while (!shell.hasQuit()) {
            boolean prompts = shell.isZkCli() || !(lines instanceof PlainLines);
            String line = lines.next(prompts ? new PromptText(shell, colours).text() : "");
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
