package io.quorate.shell.commands;

import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.command.CommandException;
import io.quorate.command.PrintableText;
import io.quorate.shell.format.FailureAdvice;
import io.quorate.shell.format.FailureText;
import io.quorate.shell.format.JsonLine;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.ExitCode;
import io.quorate.shell.session.ShellSession;
import io.quorate.subtree.Omissions;
import org.jspecify.annotations.Nullable;

/// Prints why commands fail: a message, or an object with `error`, `path` and `message` in JSON.
final class Failures {
    /// What a command does with one of several paths.
    interface PathAction {
        void run(String path) throws InterruptedException;
    }

    private Failures() {}

    /// A better message for a failure, whose code stays the same.
    static CommandException explained(String message, RequestException cause) {
        CommandException failure = new CommandException(message);
        failure.initCause(cause);
        return failure;
    }

    /// Ends the command with an exit code of its own if anything was left out.
    static void report(Omissions omissions) {
        if (omissions.count() > 0) {
            throw new CommandException(omissions.summary(), ExitCode.INCOMPLETE);
        }
    }

    /// Runs an action for each word. After a failure it continues with the next path.
    static void forEachPath(Arguments arguments, ShellSession shell, PathAction action) throws InterruptedException {
        if (arguments.count() == 1) {
            action.run(arguments.path(0));
            return;
        }
        int code = ExitCode.OK;
        for (int i = 0; i < arguments.count(); i++) {
            try {
                action.run(arguments.path(i));
            } catch (CommandException e) {
                code = Math.max(code, print(e, shell));
            } catch (RequestException e) {
                code = Math.max(code, print(e, shell));
            }
        }
        if (code != ExitCode.OK) {
            throw new CommandException("", code);
        }
    }

    /// @return the exit code
    static int print(CommandException e, ShellSession shell) {
        String message = String.valueOf(e.getMessage());
        if (!message.isEmpty()) {
            print(name(e), e.getCause() instanceof RequestException cause ? cause.path() : null, message, shell);
        }
        return e.exitCode();
    }

    /// @return the exit code
    static int print(RequestException e, ShellSession shell) {
        Failure failure = e.failure();
        String message = shell.isZkCli() ? FailureText.of(e) : FailureAdvice.of(e);
        print(failure == null ? "ERROR_" + e.code() : failure.name(), e.path(), message, shell);
        return ExitCode.FAILED;
    }

    private static String name(CommandException e) {
        if (e.getCause() instanceof RequestException cause && cause.failure() != null) {
            return String.valueOf(cause.failure());
        }
        return switch (e.exitCode()) {
            case ExitCode.INCOMPLETE -> "INCOMPLETE";
            case ExitCode.UNKNOWN_COMMAND -> "UNKNOWN_COMMAND";
            default -> "FAILED";
        };
    }

    private static void print(String error, @Nullable String path, String message, ShellSession shell) {
        if (shell.isZkCli()) {
            shell.err().println(message);
        } else if (shell.printsJson()) {
            shell.err().println(JsonLine.line(json -> {
                json.text("error", error);
                if (path != null) {
                    json.text("path", path);
                }
                json.text("message", message);
            }));
        } else {
            shell.err().println(PrintableText.lines(message));
        }
    }
}
