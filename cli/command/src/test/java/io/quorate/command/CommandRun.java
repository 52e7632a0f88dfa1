package io.quorate.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/// One run of a command in this JVM.
public record CommandRun(int exitCode, String out, String err) {
    public static CommandRun of(Object command, Object... arguments) {
        var out = new StringWriter();
        var err = new StringWriter();
        int exitCode = new CommandLine(command)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(Stream.of(arguments).map(Object::toString).toArray(String[]::new));
        return new CommandRun(exitCode, out.toString(), err.toString());
    }

    /// Prepares a JVM with the class path of the tests.
    ///
    /// @param words JVM options, the main class and its arguments
    public static ProcessBuilder inAProcess(List<String> words) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        var builder = new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");
        builder.command().addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
        builder.command().addAll(List.of("-cp", System.getProperty("java.class.path")));
        builder.command().addAll(words);
        return builder;
    }

    /// Asserts the exit code 0 and returns standard output.
    public String succeeded() {
        assertThat(exitCode).as(out + err).isZero();
        return out;
    }

    /// Asserts the exit code 1 and returns standard error.
    public String refused() {
        return failed(1);
    }

    /// Asserts the exit code and returns standard error.
    public String failed(int expected) {
        assertThat(exitCode).as(out + err).isEqualTo(expected);
        return err;
    }
}
