package io.quorate.command;

import io.quorate.admin.Fields;
import io.quorate.admin.Json;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.AccessDeniedException;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/// A command of `quorate`. A {@link CommandException} ends it with its sentence on standard error.
public abstract class Subcommand implements Callable<Integer> {
    /// The exit code for invalid arguments.
    public static final int INVALID = 2;

    /// Null if the command runs without picocli.
    @Spec
    private @Nullable CommandSpec spec;

    private boolean blamesArguments;
    private @Nullable BufferedReader answers;

    private static final class Streams {
        static final PrintWriter OUT = new PrintWriter(System.out, true, TerminalWriter.charset());
        static final PrintWriter ERR = new PrintWriter(System.err, true, TerminalWriter.charset());
    }

    /// Returns the exit code.
    protected abstract int run() throws IOException, InterruptedException;

    @Override
    public final Integer call() throws IOException, InterruptedException {
        try {
            return run();
        } catch (CommandException e) {
            return fail(blamesArguments ? INVALID : e.exitCode(), e.sentence());
        } catch (AccessDeniedException e) {
            return fail(
                    1, "This user has no permission for " + e.getFile() + ". Run the command as the server's user.");
        } catch (OutOfMemoryError e) {
            return fail(1, CommandException.outOfMemory().sentence());
        } finally {
            out().flush();
        }
    }

    /// While this is on, every {@link CommandException} gives the exit code {@link #INVALID}.
    protected final void blameArguments(boolean on) {
        blamesArguments = on;
    }

    protected final CommandLine commandLine() {
        return Objects.requireNonNull(spec).commandLine();
    }

    protected PrintWriter out() {
        return spec == null ? Streams.OUT : commandLine().getOut();
    }

    protected final PrintWriter err() {
        return spec == null ? Streams.ERR : commandLine().getErr();
    }

    protected final void say(String line) {
        out().println(line);
    }

    /// Prints a JSON object on one line.
    protected final void sayJson(Fields fields) {
        say(PrintableText.of(Json.line(fields)));
    }

    protected final void warn(String line) {
        err().println(line);
    }

    protected final int fail(int exitCode, String sentence) {
        warn(sentence);
        return exitCode;
    }

    /// Asks before something is changed. True for `y` and `yes`; false at the end of the input.
    protected final boolean confirms() {
        return String.valueOf(ask("Do it? [y/N] ")).strip().matches("(?i)y|yes");
    }

    /// Blocks for a line of standard input; null at its end.
    protected final @Nullable String ask(String question) {
        out().append(question).flush();
        if (answers == null) {
            answers = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
        }
        try {
            return answers.readLine();
        } catch (IOException ignored) {
            // Standard input is closed.
            return null;
        }
    }
}
