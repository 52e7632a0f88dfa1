package io.quorate.shell.commands;

import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.CommandFailedException;
import io.quorate.shell.session.Flag;
import io.quorate.shell.session.LineSplitter;
import io.quorate.shell.session.ShellSession;
import java.util.List;
import java.util.Optional;

/// The commands for the shell and its session.
public final class SessionCommands {
    private SessionCommands() {}

    static List<Command> all() {
        return List.of(
                new Command(
                                "connect",
                                "host:port",
                                "open a new session, with another server or the same",
                                0,
                                List.of(),
                                SessionCommands::connect)
                        .with(1, "connect", "connect zk2.example.com:2181"),
                new Command("close", "", "end the session", 0, List.of(), (ignored, shell) -> shell.disconnect())
                        .with(0),
                new Command("quit", "", "end the session and leave", 0, List.of(), (ignored, shell) -> shell.quit())
                        .with(0),
                new Command("exit", "", "the same as quit", 0, List.of(), (ignored, shell) -> shell.quit()).with(0),
                new Command("history", "", "show the last commands", 0, List.of(), SessionCommands::history).with(0),
                new Command("redo", "cmdno", "repeat a command of the history", 1, List.of(), SessionCommands::redo)
                        .with(1, "redo 3"),
                new Command("help", "[command]", "explain all commands, or one", 0, List.of(), SessionCommands::help)
                        .with(1, "help get"),
                new Command("version", "", "show the version of this shell", 0, List.of(), SessionCommands::version)
                        .with(0));
    }

    private static void connect(Arguments arguments, ShellSession shell) throws InterruptedException {
        if (arguments.count() == 0) {
            shell.reconnect();
        } else {
            shell.connect(arguments.word(0));
        }
    }

    private static void history(Arguments arguments, ShellSession shell) {
        Output output = new Output(shell);
        for (String line : shell.history().recent()) {
            output.result(line, json -> json.text("command", line.replaceFirst("^\\d+ - ", "")));
        }
    }

    private static void redo(Arguments arguments, ShellSession shell) throws InterruptedException {
        String line = shell.history().redo(Arguments.number(arguments.word(0), "Command index out of range"));
        Commands.perform(LineSplitter.split(line, shell.style()), shell);
    }

    private static void help(Arguments arguments, ShellSession shell) {
        if (arguments.count() == 0 && !shell.isZkCli()) {
            shell.out().print(CommandGroups.names());
            shell.out().println("`help COMMAND` explains one, such as `help get`.");
            return;
        }
        if (arguments.count() == 0) {
            shell.out().println("Commands (`help NAME` explains one):");
            shell.out().print(Commands.summary(shell.style()));
            return;
        }
        Command command = Commands.find(arguments.word(0), shell.style());
        if (command == null && !shell.isZkCli()) {
            throw Commands.unknown(arguments.word(0));
        }
        if (command == null) {
            throw new CommandFailedException("There is no command " + arguments.word(0) + "; `help` lists them all.");
        }
        if (shell.printsJson()) {
            shell.say(json -> json.text("name", command.name())
                    .text("usage", command.usage().strip())
                    .text("meaning", command.meaning())
                    .texts("examples", command.examples()));
            return;
        }
        shell.out().println(command.usage());
        shell.out().println("    " + command.meaning());
        for (Flag flag : command.flags()) {
            shell.out().println("    %-14s%s".formatted(flag.usage(), flag.meaning()));
        }
        for (String example : command.examples()) {
            shell.out().println("  example: " + example);
        }
    }

    private static void version(Arguments arguments, ShellSession shell) {
        new Output(shell).result("ZooKeeper CLI version: " + version(), json -> json.text("version", version()));
    }

    /// Begins with the compatible version of ZooKeeper, which tools look for.
    public static String version() {
        return "3.9, Quorate " + ownVersion();
    }

    public static String ownVersion() {
        return Optional.ofNullable(SessionCommands.class.getPackage().getImplementationVersion())
                .orElse("built from a checkout");
    }
}
