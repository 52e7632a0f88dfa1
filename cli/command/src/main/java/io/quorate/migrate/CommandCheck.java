package io.quorate.migrate;

import static io.quorate.model.ShellWord.quoted;

import io.quorate.doctor.findings.Findings;
import io.quorate.migrate.MigrationPlan.Planned;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Checks the commands of both directions without stopping or starting a server: their syntax, whether their programs
/// exist, and what the version commands print.
record CommandCheck(MigrationPlan plan, Direction direction, EnsembleStatus ensemble, Findings findings) {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /// The first word, after `sudo [-u USER]`, `env`, `nohup` and variables. A word that the shell expands is not
    /// checked.
    private static final Pattern PROGRAM =
            Pattern.compile("(?<before>(?:(?:sudo(?:\\s+-u\\s+\\S+)?|env|nohup|\\w+=[\\w./:+-]*)\\s+)*)"
                    + "(?<program>[\\w./+][\\w./+-]*|'[^']+')(\\s.*)?");

    private static final String MISSING = "quorate-program-is-missing";

    void examine() throws IOException, InterruptedException {
        for (Direction way : List.of(direction, direction.opposite())) {
            // Servers on one machine share their installations.
            Set<String> asked = new HashSet<>();
            for (Planned server : plan.servers()) {
                if (direction.isDone(ensemble.of(server))) {
                    continue;
                }
                checkProgram(server, way, way.stop());
                checkProgram(server, way, way.start());
                String version = plan.command(server, way.version());
                if (version != null && asked.add(version)) {
                    checkVersion(server, way, OperatorCommands.ask(version, TIMEOUT));
                }
            }
        }
        noteUnasked();
    }

    private void checkProgram(Planned server, Direction way, String action) throws IOException, InterruptedException {
        String command = plan.command(server, action);
        if (command == null || command.equals(LocalPlan.END_PROCESS)) {
            return;
        }
        OperatorCommands.Output syntax = OperatorCommands.ask("bash -n -c " + quoted(command), TIMEOUT);
        String shell = plan.command(server, MigrationPlan.SHELL);
        boolean isRemote = shell != null && command.startsWith(shell + " ");
        String prefix = isRemote ? shell + " " : "";
        String rest = command.substring(prefix.length()).strip();
        // A remote command is often one quoted word.
        Matcher words = PROGRAM.matcher(isRemote ? rest.replaceAll("^'([^']*)'$|^\"([^\"]*)\"$", "$1$2") : rest);
        if (syntax.exitCode() != 0) {
            report(server, way, action + " is not a valid command: " + syntax.lastLine() + ".", "Correct the plan.");
        } else if (words.matches()) {
            String program = words.group("program");
            String test = "command -v " + program + " || echo " + MISSING;
            boolean isOtherEnvironment = words.group("before").matches(".*(sudo|PATH=).*");
            test = isOtherEnvironment ? "PATH=$PATH:/usr/sbin:/sbin; " + test : test;
            if (!OperatorCommands.ask(isRemote ? prefix + quoted(test) : test, TIMEOUT)
                    .lines()
                    .contains(MISSING)) {
                return;
            }
            String what = action + " runs " + program + ", which is not a program "
                    + (isRemote ? "there." : "on this machine.");
            if (isOtherEnvironment) {
                findings.warning(
                        server.name(), what, "Correct the plan, unless another user or PATH finds the program.");
            } else {
                report(server, way, what, "Correct the plan.");
            }
        }
    }

    private void checkVersion(Planned server, Direction way, OperatorCommands.Output output) {
        String what = way == direction ? "What is to be started there" : "What the way back starts there";
        String said = ": it said '" + output.lastLine() + "'.";
        String correction = plan.isLocal() && way == Direction.BACK
                ? "Give --apache the directory of ZooKeeper or of Kafka 3."
                : "Correct the plan.";
        if (output.exitCode() != 0) {
            report(
                    server,
                    way,
                    what + " does not run" + said,
                    correction + " Or install " + way.toName() + " and " + way.java() + " there.");
        } else if (isQuorate(output) != (way == Direction.TO_QUORATE)) {
            report(server, way, what + " is not " + way.toName() + said, correction);
        }
    }

    /// ZooKeeper's script also prints paths, which may have any name.
    private static boolean isQuorate(OperatorCommands.Output output) {
        return output.lines().stream()
                .anyMatch(line -> !line.startsWith("Using config:")
                        && line.toLowerCase(Locale.ROOT).contains("quorate"));
    }

    /// A broken installation of Quorate must not prevent the return to ZooKeeper.
    private void report(Planned server, Direction way, String what, String remedy) {
        if (direction == Direction.BACK && way != direction) {
            findings.warning(server.name(), what, remedy);
        } else {
            findings.error(server.name(), what, remedy);
        }
    }

    private void noteUnasked() {
        List<String> unasked = plan.servers().stream()
                .filter(server ->
                        !direction.isDone(ensemble.of(server)) && plan.command(server, direction.version()) == null)
                .map(server -> server.name()
                        + ensemble.of(server)
                                .environment("java.version")
                                .map(java -> ", on Java " + java)
                                .orElse(""))
                .toList();
        if (!unasked.isEmpty() && !plan.isLocal()) {
            findings.note(
                    "the plan",
                    "Nobody has looked whether " + direction.toName() + " is installed and finds " + direction.java()
                            + " on the machines of " + String.join("; ", unasked) + ".",
                    "Add to the plan: " + direction.version() + "=" + PlanDraft.script(direction.toWord())
                            + " version");
        }
    }
}
