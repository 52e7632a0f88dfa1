package io.quorate.shell.commands;

import io.quorate.admin.Fields;
import io.quorate.command.CommandException;
import io.quorate.runtime.Version;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.Flag;
import io.quorate.shell.session.LineSplitter;
import io.quorate.shell.session.ShellSession;
import java.util.List;

/// The commands for the shell and its session.
public final class SessionCommands {
    private SessionCommands() {}

    static List<Command> all() {
        return List.of(
                Command.named("connect", "host:port")
                        .words(0, 1)
                        .examples("connect", "connect zk2.example.com:2181")
                        .does("open a new session, with another server or the same", SessionCommands::connect),
                Command.named("close", "").does("end the session", (ignored, shell) -> shell.disconnect()),
                Command.named("quit", "").does("end the session and leave", (ignored, shell) -> shell.quit()),
                Command.named("exit", "").does("the same as quit", (ignored, shell) -> shell.quit()),
                Command.named("history", "").does("show the last commands", SessionCommands::history),
                Command.named("redo", "cmdno")
                        .examples("redo 3")
                        .does("repeat a command of the history", SessionCommands::redo),
                Command.named("help", "[command]")
                        .examples("help get")
                        .does("explain all commands, or one", SessionCommands::help),
                Command.named("version", "").does("show the version of this shell", SessionCommands::version));
    }

    /// Only `quorate shell` has a current znode, to which paths are relative.
    static List<Command> own() {
        return List.of(
                Command.named("cd", "[path]")
                        .examples("cd /app", "cd ..", "cd")
                        .does("change the current znode", SessionCommands::changeZnode),
                Command.named("pwd", "")
                        .does(
                                "show the current znode",
                                (ignored, shell) -> new Output(shell).path(String.valueOf(shell.currentZnode()))));
    }

    private static void changeZnode(Arguments arguments, ShellSession shell) throws InterruptedException {
        String path = arguments.count() == 0 ? "/" : arguments.path(0);
        if (shell.await(shell.client().exists(path, false)).isEmpty()) {
            throw new CommandException("There is no znode " + path + ".");
        }
        shell.changeZnode(path);
    }

    private static void connect(Arguments arguments, ShellSession shell) throws InterruptedException {
        shell.connect(arguments.count() == 0 ? shell.servers() : arguments.word(0));
    }

    private static void history(Arguments arguments, ShellSession shell) {
        Output output = new Output(shell);
        for (String line : shell.history().recent()) {
            output.result(line, new Fields().with("command", line.replaceFirst("^\\d+ - ", "")));
        }
    }

    private static void redo(Arguments arguments, ShellSession shell) throws InterruptedException {
        String line = shell.history()
                .redo(Arguments.parse(arguments.word(0), Integer::valueOf, "Command index out of range"));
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
        if (command == null) {
            throw shell.isZkCli()
                    ? new CommandException("There is no command " + arguments.word(0) + "; `help` lists them all.")
                    : Commands.unknown(arguments.word(0));
        }
        if (shell.printsJson()) {
            shell.say(new Fields()
                    .with("name", command.name())
                    .with("usage", command.usage().strip())
                    .with("meaning", command.meaning())
                    .with("examples", command.examples()));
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
        new Output(shell).result("ZooKeeper CLI version: " + version(), new Fields().with("version", version()));
    }

    /// Begins with the compatible version of ZooKeeper, which tools look for.
    public static String version() {
        return "3.9, Quorate " + ownVersion();
    }

    public static String ownVersion() {
        return Version.current().number();
    }
}
