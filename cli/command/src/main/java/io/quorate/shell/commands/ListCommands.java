package io.quorate.shell.commands;

import io.quorate.admin.Fields;
import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.command.Ranking;
import io.quorate.model.Stat;
import io.quorate.model.ZnodePath;
import io.quorate.protocol.client.Response;
import io.quorate.shell.format.JsonLine;
import io.quorate.shell.format.TimeText;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.ShellSession;
import io.quorate.subtree.SubtreeWalk;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/// `ls`.
final class ListCommands {
    private static final String ROW = "%9s  %11s  %-19s  %-18s  %s";

    private ListCommands() {}

    static List<Command> all() {
        return List.of(Command.named("ls", "[-s] [-w] [-R] path")
                .flag("s", "show the stat too")
                .flag("w", "leave a watch")
                .flag("R", "all znodes below it, one path per line")
                .does("list the children of a znode", ListCommands::ls));
    }

    static List<Command> own() {
        return List.of(Command.named("ls", "[-l] [-t|-S] [-r] [-R] [-s] [-w] [path...]")
                .flag("l", "a table: children, bytes, time of the last change, owner, name")
                .flag("t", "the last changed first")
                .flag("S", "the largest first")
                .flag("r", "in reverse order")
                .flag("R", "all znodes below, one path per line")
                .flag("s", "show the stat of the znode too")
                .flag("w", "leave a watch")
                .examples("ls /app", "ls -l /app", "ls -lt /app")
                .does("list the children of znodes, one per line", ListCommands::ls));
    }

    private static void ls(Arguments arguments, ShellSession shell) throws InterruptedException {
        if (arguments.has("R") && arguments.has("w") && !shell.isZkCli()) {
            throw arguments.wrong("-R and -w exclude each other. `addWatch` watches a subtree.");
        }
        if (arguments.count() == 0) {
            list(String.valueOf(shell.currentZnode()), arguments, shell);
            return;
        }
        Failures.forEachPath(arguments, shell, path -> {
            if (arguments.count() > 1 && !shell.printsJson() && !arguments.has("R")) {
                new Output(shell).line(path + ":");
            }
            list(path, arguments, shell);
        });
    }

    private static void list(String path, Arguments arguments, ShellSession shell) throws InterruptedException {
        if (arguments.has("R") && shell.isZkCli()) {
            listAllForZkCli(path, arguments.has("w"), shell);
        } else if (arguments.has("R")) {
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
            shell.say(
                    new Fields().with("path", path).with("children", names).with("stat", JsonLine.stat(found.stat())));
            return;
        }
        Output output = new Output(shell);
        output.names(names);
        if (arguments.has("s")) {
            output.stat(path, found.stat());
        }
    }

    private static void listAll(String top, Arguments arguments, ShellSession shell) throws InterruptedException {
        SubtreeWalk walk = arguments.has("l")
                ? new SubtreeWalk(shell.client(), top, SubtreeWalk.ALL, shell.omissions())
                : walkForListing(shell, top, SubtreeWalk.ALL);
        Output output = new Output(shell);
        if (arguments.has("l") && !shell.printsJson()) {
            output.line(ROW.formatted("children", "bytes", "changed", "owner", "path"));
        }
        for (SubtreeWalk.Found found = walk.next(); found != null; found = walk.next()) {
            String path = found.path();
            if (arguments.has("l")) {
                row(path, found, shell);
            } else {
                output.path(path);
            }
        }
    }

    private static void listStats(String top, Arguments arguments, ShellSession shell) throws InterruptedException {
        SubtreeWalk walk = new SubtreeWalk(shell.client(), top, 1, shell.omissions());
        if (!shell.printsJson()) {
            new Output(shell).line(ROW.formatted("children", "bytes", "changed", "owner", "name"));
        }
        Ranking<SubtreeWalk.Found> ranking = new Ranking<>(order(arguments));
        boolean sorts = arguments.has("t") || arguments.has("S") || arguments.has("r");
        // The top itself is not listed.
        walk.next();
        for (SubtreeWalk.Found found = walk.next(); found != null; found = walk.next()) {
            if (sorts) {
                ranking.add(found);
            } else {
                row(ZnodePath.name(found.path()), found, shell);
            }
        }
        ranking.sorted().forEach(one -> row(ZnodePath.name(one.path()), one, shell));
        if (ranking.dropped() > 0) {
            new Output(shell).note("and %,d more".formatted(ranking.dropped()));
        }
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

    private static void row(String name, SubtreeWalk.Found found, ShellSession shell) {
        if (!found.isReadable()) {
            new Output(shell).result(ROW.formatted("?", "?", "?", "?", name), new Fields().with("path", found.path()));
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
                        JsonLine.znode(found.path(), stat));
    }

    /// A walk for a command that prints every path. The top is printed even if it may not be read.
    ///
    /// @throws RequestException if there is no znode `top`, or after printing it if it may not be read
    static SubtreeWalk walkForListing(ShellSession shell, String top, int deepest) throws InterruptedException {
        try {
            return new SubtreeWalk(shell.client(), top, deepest, shell.omissions());
        } catch (RequestException e) {
            if (e.is(Failure.NO_AUTH)) {
                new Output(shell).path(top);
            }
            throw e;
        }
    }

    /// In the order of ZooKeeper's command line: for each znode all children before any of theirs.
    private static void listAllForZkCli(String top, boolean watches, ShellSession shell) throws InterruptedException {
        Client client = shell.client();
        Output output = new Output(shell);
        output.path(top);
        Deque<String> open = new ArrayDeque<>(List.of(top));
        while (!open.isEmpty()) {
            String parent = open.pop();
            try {
                List<String> children = watches
                        ? paths(parent, shell.await(client.getChildren(parent, true)))
                        : children(parent, client, shell);
                children.forEach(output::path);
                children.reversed().forEach(open::push);
            } catch (RequestException e) {
                if (parent.equals(top) || !e.is(Failure.NO_NODE)) {
                    throw e;
                }
            }
        }
    }

    /// The paths of the children, sorted.
    static List<String> children(String path, Client client, ShellSession shell) throws InterruptedException {
        return paths(path, shell.await(client.getAllChildren(path)));
    }

    private static List<String> paths(String path, Response.NamesAndStat children) {
        return children.names().stream()
                .sorted()
                .map(name -> ZnodePath.child(path, name))
                .toList();
    }
}
