package io.quorate.acceptance.released;

import io.quorate.harness.Command;
import io.quorate.harness.Command.Outcome;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// The exit codes and JSON fields of the commands of a build.
///
///     quorate status --json -s $SERVER => 0
///     quorate status --json -s $SERVER $.serving boolean
///     shell stat $ROOT/text $.version number
///
/// @param home the unpacked build
/// @param directory of a standalone server that runs, with its `zoo.cfg`; commands start there
/// @param prepare sets the options of the JVMs
record CommandListing(Path home, Path directory, int clientPort, Queries queries, UnaryOperator<Command> prepare) {
    /// The data of a znode that the shell reads between two commands, to separate their output.
    private static final String MARK = "the-next-command-follows";

    /// These depend on the server's last sample and on earlier requests. `server.txt` has the same fields, from
    /// `/console/api/clients`.
    private static final Pattern INCIDENTAL = Pattern.compile("^quorate clients .* \\$\\.(?:clients|rules)\\[]");

    /// @param file has lines for bash
    SortedSet<String> ofInvocations(String file) throws IOException {
        SortedSet<String> lines = new TreeSet<>();
        try (SampleSession session = new SampleSession(clientPort)) {
            for (String invocation : queries.in(file)) {
                Outcome outcome = bash(session.fillIn(invocation)).run();
                lines.add(invocation + " => " + outcome.exitCode());
                if (invocation.contains("json") || invocation.contains("test-server")) {
                    lines.addAll(JsonFields.of(invocation, outcome.out()));
                }
            }
        }
        lines.removeIf(INCIDENTAL.asPredicate());
        return lines;
    }

    /// One shell runs all of its commands, with `--output json`.
    SortedSet<String> ofShell() throws IOException {
        List<String> commands = queries.in("shell");
        String output;
        try (SampleSession session = new SampleSession(clientPort)) {
            List<String> typed = new ArrayList<>(List.of("create $ROOT-mark " + MARK));
            commands.forEach(command -> typed.addAll(List.of("get $ROOT-mark", command)));
            typed.add("get $ROOT-mark");
            output = bash("quorate shell --output json --server $SERVER 2>&1")
                    .withInput(typed.stream().map(session::fillIn).toArray(String[]::new))
                    .run()
                    .out();
        }
        String[] parts = output.split("(?m)^.*" + MARK + "\".*$", -1);
        if (parts.length != commands.size() + 2) {
            throw new AssertionError("The shell has not run all " + commands.size() + " commands: " + output);
        }
        SortedSet<String> lines = new TreeSet<>();
        for (int i = 0; i < commands.size(); i++) {
            for (String line :
                    parts[i + 1].lines().filter(line -> line.startsWith("{")).toList()) {
                lines.addAll(JsonFields.of("shell " + commands.get(i), line));
            }
        }
        return lines;
    }

    private Command bash(String line) {
        return prepare.apply(Command.of("bash", "-c", line))
                .in(directory)
                .with("PATH", home.resolve("bin") + ":" + System.getenv("PATH"))
                .with("ZOO_LOG_DIR", directory.resolve("logs").toString())
                .with("JVMFLAGS", "-Dzookeeper.admin.enableServer=false")
                .with("SERVER", "127.0.0.1:" + clientPort)
                .with("PORT", String.valueOf(clientPort))
                .with("FREE", String.valueOf(Unused.PORT));
    }

    private static final class Unused {
        static final int PORT = Ports.reserve();
    }
}
