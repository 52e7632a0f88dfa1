package io.quorate.lock;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.runtime.Resources;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;

/// Marks that all processes of a command inherit, so that they can be found after their parent has exited. A
/// process group would not work: daemons leave it, and an interactive command would lose its terminal.
///
/// @param id a unique value in an environment variable
/// @param limit the soft limit on file locks, which Linux inherits but does not enforce. It also marks
///     processes that clear or overwrite their environment, as `env -i`, nginx and PostgreSQL do.
record CommandMarks(String id, long limit) {
    private static final String VARIABLE = "QUORATE_LOCK_ID";
    private static final long MIN_LIMIT = 1_000_000_000L;
    private static final long MAX_LIMIT = 4_000_000_000L;
    private static final Pattern NO_HARD_LIMIT = Pattern.compile("Max file locks +\\S+ +unlimited");
    private static final String SCRIPT = Resources.text(CommandMarks.class, "processes.sh");

    /// The script is in the environment, so that `pkill -9 -f quorate` does not kill the watchdog with this JVM.
    private static final String RUN = "eval \"$SCRIPT\"";

    static CommandMarks random() {
        return new CommandMarks(
                UUID.randomUUID().toString(), ThreadLocalRandom.current().nextLong(MIN_LIMIT, MAX_LIMIT));
    }

    /// A builder for `command` with these marks.
    ProcessBuilder mark(List<String> command) {
        List<String> words = new ArrayList<>();
        // A missing command must fail here, and not with an exit code of prlimit.
        if (canSetLimit() && isProgram(command.getFirst())) {
            words.addAll(List.of("prlimit", "--locks=" + limit + ":", "--"));
        }
        words.addAll(command);
        ProcessBuilder builder = new ProcessBuilder(words);
        // Under two locks, a command belongs to both.
        builder.environment().merge(VARIABLE, id, (outer, inner) -> outer + "," + inner);
        return builder;
    }

    private static boolean canSetLimit() {
        try {
            return NO_HARD_LIMIT
                            .matcher(Files.readString(Path.of("/proc/self/limits")))
                            .find()
                    && isProgram("prlimit");
        } catch (IOException ignored) {
            return false;
        }
    }

    private static boolean isProgram(String name) {
        String directories = name.contains("/") ? "" : System.getenv().getOrDefault("PATH", "");
        return Arrays.stream(directories.split(":", -1))
                .map(directory -> directory.isEmpty() ? new File(name) : new File(directory, name))
                .anyMatch(file -> file.isFile() && file.canExecute());
    }

    /// The marked processes, those of `known` that still run, and the descendants of both.
    ///
    /// @param withDaemons whether processes with a session of their own count
    List<ProcessHandle> find(List<ProcessHandle> known, boolean withDaemons) throws IOException {
        List<String> words = new ArrayList<>(List.of("bash", "-c", RUN, "bash", "list"));
        words.addAll(pids(known));
        Process search = start(words);
        search.getOutputStream().close();
        List<ProcessHandle> found;
        try (InputStream lines = search.getInputStream()) {
            found = new String(lines.readAllBytes(), US_ASCII)
                    .lines()
                    .filter(line -> withDaemons || line.endsWith(" 1"))
                    .flatMap(line -> ProcessHandle.of(Long.parseLong(line.substring(0, line.indexOf(' ')))).stream())
                    .toList();
        }
        if (search.onExit().join().exitValue() != 0) {
            throw new IOException("the search for processes has failed");
        }
        return found;
    }

    /// Omits processes that have exited, as their pids can be reused.
    static List<String> pids(List<ProcessHandle> processes) {
        return processes.stream()
                .filter(ProcessHandle::isAlive)
                .map(process -> Long.toString(process.pid()))
                .toList();
    }

    /// In a session of its own if possible, so that it survives a STOP or KILL for the process group of this JVM.
    Process startWatchdog() throws IOException {
        List<String> words = new ArrayList<>(isProgram("setsid") ? List.of("setsid") : List.of());
        words.addAll(List.of("bash", "-c", RUN, "bash", "watch"));
        return start(words);
    }

    private Process start(List<String> words) throws IOException {
        if (!isProgram("bash")) {
            throw new IOException("quorate lock needs bash to watch the command, and there is none on the PATH.");
        }
        ProcessBuilder builder = new ProcessBuilder(words).redirectError(ProcessBuilder.Redirect.DISCARD);
        // Variables such as BASH_ENV and SHELLOPTS would change the script.
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().put("SCRIPT", SCRIPT);
        Process process = builder.start();
        // As an argument, the id would mark the script itself in the output of ps.
        OutputStream input = process.getOutputStream();
        input.write((id + " " + limit + "\n").getBytes(US_ASCII));
        input.flush();
        return process;
    }
}
