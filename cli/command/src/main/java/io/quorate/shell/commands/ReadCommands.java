package io.quorate.shell.commands;

import io.quorate.client.Client;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Response;
import io.quorate.shell.format.DataText;
import io.quorate.shell.format.StatText;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.CommandFailedException;
import io.quorate.shell.session.Flag;
import io.quorate.shell.session.ShellSession;
import io.quorate.shell.session.ShellStyle;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;

/// The commands that read znodes.
final class ReadCommands {
    private ReadCommands() {}

    static List<Command> all() {
        Flag stat = Flag.of("s", "show the stat too");
        Flag watch = Flag.of("w", "leave a watch");
        return List.of(
                new Command(
                        "get",
                        "[-s] [-w] [-b] [-x] path",
                        "show the data of a znode",
                        1,
                        List.of(stat, watch, Flag.of("b", "as base64"), Flag.of("x", "as a hexadecimal dump")),
                        ReadCommands::get),
                new Command(
                        "ls",
                        "[-s] [-w] [-R] path",
                        "list the children of a znode",
                        1,
                        List.of(stat, watch, Flag.of("R", "all znodes below it, one path per line")),
                        ReadCommands::ls),
                new Command("stat", "[-w] path", "show the stat of a znode", 1, List.of(watch), ReadCommands::stat),
                new Command(
                                "getAllChildrenNumber",
                                "path",
                                "count all znodes below a znode",
                                1,
                                List.of(),
                                ReadCommands::getAllChildrenNumber)
                        .with(1, "getAllChildrenNumber /app"),
                new Command(
                                "getEphemerals",
                                "path",
                                "list the ephemerals of this session, or only those below a path",
                                0,
                                List.of(),
                                ReadCommands::getEphemerals)
                        .with(1, "getEphemerals", "getEphemerals /locks"));
    }

    private static void get(Arguments arguments, ShellSession shell) throws InterruptedException {
        boolean watch = watches(arguments, shell, "'get path [watch]'", "'get [-s] [-w] path'");
        Response.Data found = shell.await(shell.client().getData(arguments.path(0), watch));
        if (shell.printsJson()) {
            shell.say(json ->
                    json.text("path", arguments.path(0)).data(found.data()).stat(found.stat()));
            return;
        }
        // Absent data are printed as "null", also in Base64 and hexadecimal.
        byte[] data = found.data() == null ? "null".getBytes(StandardCharsets.UTF_8) : found.data();
        if (arguments.has("x")) {
            shell.out().println(DataText.hex(data));
        } else if (arguments.has("b")) {
            shell.out().println(Base64.getEncoder().encodeToString(data));
        } else {
            shell.out().println(DataText.text(data));
        }
        if (arguments.has("s")) {
            shell.out().println(StatText.of(found.stat()));
        }
    }

    private static void ls(Arguments arguments, ShellSession shell) throws InterruptedException {
        String path = arguments.path(0);
        if (arguments.has("R")) {
            Consumer<String> printer =
                    shell.printsJson() ? below -> shell.say(json -> json.text("path", below)) : shell.out()::println;
            walk(path, shell.client(), shell, printer);
            return;
        }
        boolean watch = watches(arguments, shell, "'ls path [watch]'", "'ls [-w] path'");
        Response.NamesAndStat found = shell.await(
                watch ? shell.client().getChildren(path, true) : shell.client().getAllChildren(path));
        List<String> names = found.names().stream().sorted().toList();
        if (shell.printsJson()) {
            shell.say(json -> json.text("path", path).texts("children", names).stat(found.stat()));
            return;
        }
        shell.out().println(names);
        if (arguments.has("s")) {
            shell.out().println(StatText.of(found.stat()));
        }
    }

    /// Visits `path`, then for each znode all children before any of theirs. Skips znodes that are deleted meanwhile.
    private static void walk(String path, Client client, ShellSession shell, Consumer<String> visitor)
            throws InterruptedException {
        Subtree subtree = new Subtree(client, shell);
        visitor.accept(path);
        subtree.visit(path, visitor);
    }

    private static void stat(Arguments arguments, ShellSession shell) throws InterruptedException {
        boolean watch = watches(arguments, shell, "'stat path [watch]'", "'stat [-w] path'");
        String path = arguments.path(0);
        Stat stat = shell.await(shell.client().exists(path, watch))
                .orElseThrow(() -> new CommandFailedException("Node does not exist: " + path));
        if (shell.printsJson()) {
            shell.say(json -> json.text("path", path).stat(stat));
        } else {
            shell.out().println(StatText.of(stat));
        }
    }

    private static void getAllChildrenNumber(Arguments arguments, ShellSession shell) throws InterruptedException {
        int count = shell.await(shell.client().getAllChildrenNumber(arguments.path(0)));
        if (shell.printsJson()) {
            shell.say(json -> json.text("path", arguments.path(0)).number("count", count));
        } else {
            shell.out().println(count);
        }
    }

    private static void getEphemerals(Arguments arguments, ShellSession shell) throws InterruptedException {
        String prefix = arguments.count() == 0 ? "/" : arguments.path(0);
        List<String> found = shell.await(shell.client().getEphemerals(prefix)).stream()
                .sorted()
                .toList();
        if (shell.printsJson()) {
            shell.say(json -> json.texts("ephemerals", found));
        } else if (shell.style() == ShellStyle.QUORATE) {
            found.forEach(new Output(shell)::line);
        } else {
            shell.out().println(found);
        }
    }

    /// In an older form that scripts still use, any second word means a watch.
    private static boolean watches(Arguments arguments, ShellSession shell, String old, String better) {
        if (arguments.count() < 2) {
            return arguments.has("w");
        }
        shell.err().println(old + " has been deprecated. Please use " + better + " instead.");
        return true;
    }
}
