package io.quorate.shell.commands;

import io.quorate.client.Client;
import io.quorate.model.Stat;
import io.quorate.protocol.client.Response;
import io.quorate.shell.format.StatTable;
import io.quorate.shell.format.TimeText;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.Flag;
import io.quorate.shell.session.ShellSession;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// `ls` and `stat` of `quorate shell`.
final class ListCommands {
    private static final String ROW = "%9s  %11s  %-19s  %-18s  %s";

    private ListCommands() {}

    static List<Command> all() {
        return List.of(
                new Command(
                                "ls",
                                "[-l] [-t|-S] [-r] [-R] [-s] [-w] [path...]",
                                "list the children of znodes, one per line",
                                0,
                                List.of(
                                        Flag.of("l", "a table: children, bytes, time of the last change, owner, name"),
                                        Flag.of("t", "the last changed first"),
                                        Flag.of("S", "the largest first"),
                                        Flag.of("r", "in reverse order"),
                                        Flag.of("R", "all znodes below, one path per line"),
                                        Flag.of("s", "show the stat of the znode too"),
                                        Flag.of("w", "leave a watch")),
                                ListCommands::ls)
                        .with(Command.ANY, "ls /app", "ls -l /app", "ls -lt /app"),
                new Command(
                                "stat",
                                "[-w] path...",
                                "show type, size, versions and times of znodes",
                                1,
                                List.of(Flag.of("w", "leave a watch")),
                                (arguments, shell) -> Failures.forEachPath(
                                        arguments, 0, shell, path -> stat(path, arguments.has("w"), shell)))
                        .with(Command.ANY, "stat /app"));
    }

    private static void ls(Arguments arguments, ShellSession shell) throws InterruptedException {
        if (arguments.count() == 0) {
            list(arguments.pathOrCurrent(0), arguments, shell);
            return;
        }
        Failures.forEachPath(arguments, 0, shell, path -> {
            if (arguments.count() > 1 && !shell.printsJson() && !arguments.has("R")) {
                new Output(shell).line(path + ":");
            }
            list(path, arguments, shell);
        });
    }

    private static void list(String path, Arguments arguments, ShellSession shell) throws InterruptedException {
        if (arguments.has("R")) {
            listAll(path, arguments, shell);
        } else if (arguments.has("l") || arguments.has("t") || arguments.has("S")) {
            listStats(path, arguments, shell);
        } else {
            listNames(path, arguments, shell);
        }
    }

    private static void listNames(String path, Arguments arguments, ShellSession shell) throws InterruptedException {
        Client client = shell.client();
        Response.NamesAndStat found =
                shell.await(arguments.has("w") ? client.getChildren(path, true) : client.getAllChildren(path));
        Comparator<String> order = Comparator.naturalOrder();
        List<String> names = found.names().stream()
                .sorted(arguments.has("r") ? order.reversed() : order)
                .toList();
        if (shell.printsJson()) {
            shell.say(json -> json.text("path", path).texts("children", names).stat(found.stat()));
            return;
        }
        Output output = new Output(shell);
        names.forEach(output::line);
        if (arguments.has("s")) {
            output.line(StatTable.of(path, found.stat(), System.currentTimeMillis()));
        }
    }

    private static void listAll(String top, Arguments arguments, ShellSession shell) throws InterruptedException {
        Omissions omissions = new Omissions();
        SubtreeWalk walk = arguments.has("l")
                ? new SubtreeWalk(shell.client(), top, SubtreeWalk.ALL, omissions)
                : SubtreeWalk.forListing(shell, top, SubtreeWalk.ALL, omissions);
        Output output = new Output(shell);
        if (arguments.has("l") && !shell.printsJson()) {
            output.line(ROW.formatted("children", "bytes", "changed", "owner", "path"));
        }
        for (SubtreeWalk.Found found = walk.next(); found != null; found = walk.next()) {
            String path = found.path();
            if (arguments.has("l")) {
                row(path, found, shell);
            } else {
                output.result(path, json -> json.text("path", path));
            }
        }
        omissions.report();
    }

    private static void listStats(String top, Arguments arguments, ShellSession shell) throws InterruptedException {
        Omissions omissions = new Omissions();
        SubtreeWalk walk = new SubtreeWalk(shell.client(), top, 1, omissions);
        if (!shell.printsJson()) {
            new Output(shell).line(ROW.formatted("children", "bytes", "changed", "owner", "name"));
        }
        Ranking<SubtreeWalk.Found> ranking = new Ranking<>(order(arguments));
        boolean sorts = arguments.has("t") || arguments.has("S") || arguments.has("r");
        // The top itself is not listed.
        SubtreeWalk.Found found = walk.next();
        while (found != null) {
            found = walk.next();
            if (found != null && sorts) {
                ranking.add(found);
            } else if (found != null) {
                row(name(found.path()), found, shell);
            }
        }
        ranking.sorted().forEach(one -> row(name(one.path()), one, shell));
        if (ranking.dropped() > 0) {
            new Output(shell).note("and %,d more".formatted(ranking.dropped()));
        }
        omissions.report();
    }

    private static Comparator<SubtreeWalk.Found> order(Arguments arguments) {
        Comparator<SubtreeWalk.Found> order = Comparator.comparing(SubtreeWalk.Found::path);
        if (arguments.has("S")) {
            order = Comparator.comparingInt(found -> -found.stat().dataLength());
        } else if (arguments.has("t")) {
            order = Comparator.comparingLong(found -> -found.stat().mtime());
        }
        return arguments.has("r") ? order.reversed() : order;
    }

    private static String name(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    private static void row(String name, SubtreeWalk.Found found, ShellSession shell) {
        if (!found.isReadable()) {
            new Output(shell).result(ROW.formatted("?", "?", "?", "?", name), json -> json.text("path", found.path()));
            return;
        }
        Stat stat = found.stat();
        new Output(shell)
                .result(
                        ROW.formatted(
                                "%,d".formatted(stat.numChildren()),
                                "%,d".formatted(stat.dataLength()),
                                stat.mtime() == 0 ? "-" : TimeText.of(stat.mtime()),
                                stat.ephemeralOwner() == 0 ? "-" : "0x" + Long.toHexString(stat.ephemeralOwner()),
                                name),
                        json -> json.text("path", found.path()).stat(stat));
    }

    private static void stat(String path, boolean watch, ShellSession shell) throws InterruptedException {
        Client client = shell.client();
        Optional<Stat> stat = shell.await(client.exists(path, watch));
        if (stat.isEmpty()) {
            // Fails with the error for a missing znode.
            var unused = shell.await(client.getData(path, false));
            return;
        }
        new Output(shell)
                .result(
                        StatTable.of(path, stat.get(), System.currentTimeMillis()),
                        json -> json.text("path", path).stat(stat.get()));
    }
}
