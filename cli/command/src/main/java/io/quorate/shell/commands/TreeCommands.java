package io.quorate.shell.commands;

import io.quorate.admin.Fields;
import io.quorate.command.CommandException;
import io.quorate.command.Ranking;
import io.quorate.model.ZnodePath;
import io.quorate.shell.format.DataText;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.Flag;
import io.quorate.shell.session.ShellSession;
import io.quorate.subtree.SubtreeWalk;
import io.quorate.subtree.ZnodeCopy;
import io.quorate.subtree.ZnodeReader;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/// The commands that read a whole subtree. ZooKeeper's command line does not have them.
final class TreeCommands {
    /// Longer lines of data are cut.
    private static final int SHOWN = 100;

    private TreeCommands() {}

    static List<Command> all() {
        Flag ignoreCase = Flag.of("i", "ignore case");
        Flag regex = Flag.of("E", "it is a regular expression");
        return List.of(
                Command.named("tree", "[-d depth] path")
                        .flag("d", "depth", "number of levels")
                        .examples("tree -d 2 /app")
                        .does("draw a subtree", TreeCommands::tree),
                Command.named("du", "path")
                        .examples("du /")
                        .does(
                                "show the number of znodes and bytes below each child, the largest first",
                                TreeCommands::du),
                Command.named("find", "[-i] [-E] path name")
                        .flag(ignoreCase)
                        .flag(regex)
                        .examples("find / 'lock-*'", "find -E / 'host-[0-9]+'")
                        .does("list the znodes below a path by name; * and ? are wildcards", TreeCommands::find),
                Command.named("grep", "[-i] [-E] text path")
                        .flag(ignoreCase)
                        .flag(regex)
                        .examples("grep -i timeout /app")
                        .does(
                                "list the znodes whose data contain a text, with the matching lines",
                                TreeCommands::grep));
    }

    private static void tree(Arguments arguments, ShellSession shell) throws InterruptedException {
        int levels = arguments.number("d", SubtreeWalk.ALL);
        SubtreeWalk walk = ListCommands.walkForListing(shell, arguments.path(0), levels);
        Output output = new Output(shell);
        // The tree lines to the left of a name: four characters for each level.
        StringBuilder indent = new StringBuilder();
        for (SubtreeWalk.Found found = walk.next(); found != null; found = walk.next()) {
            String path = found.path();
            if (found.depth() == 0 || shell.printsJson()) {
                output.path(path);
                continue;
            }
            indent.setLength((found.depth() - 1) * 4);
            output.line(indent + (found.last() ? "└── " : "├── ") + ZnodePath.name(path));
            indent.append(found.last() ? "    " : "│   ");
        }
    }

    /// The size of a subtree.
    private static final class Usage {
        private final String path;
        private long znodes;
        private long bytes;

        Usage(String path) {
            this.path = path;
        }

        void add(int dataBytes) {
            znodes++;
            bytes += dataBytes;
        }

        void print(Output output) {
            output.result(
                    "%,12d %,12d  %s".formatted(bytes, znodes, path),
                    new Fields().with("path", path).with("bytes", bytes).with("znodes", znodes));
        }
    }

    private static void du(Arguments arguments, ShellSession shell) throws InterruptedException {
        SubtreeWalk walk = new SubtreeWalk(shell.client(), arguments.path(0), SubtreeWalk.ALL, shell.omissions());
        Usage all = new Usage(arguments.path(0));
        Ranking<Usage> children = new Ranking<>(Comparator.comparingLong(child -> -child.bytes));
        Usage child = null;
        for (SubtreeWalk.Found found = walk.next(); found != null; found = walk.next()) {
            all.add(found.stat().dataLength());
            if (found.depth() == 1) {
                if (child != null) {
                    children.add(child);
                }
                child = new Usage(found.path());
            }
            if (child != null) {
                child.add(found.stat().dataLength());
            }
        }
        if (child != null) {
            children.add(child);
        }
        Output output = new Output(shell);
        if (!shell.printsJson()) {
            output.line("%12s %12s".formatted("bytes", "znodes"));
        }
        children.sorted().forEach(one -> one.print(output));
        if (children.dropped() > 0) {
            output.note("and %,d smaller children".formatted(children.dropped()));
        }
        all.print(output);
    }

    private static void find(Arguments arguments, ShellSession shell) throws InterruptedException {
        Pattern wanted = pattern(arguments.has("E") ? arguments.word(1) : wildcards(arguments.word(1)), arguments);
        SubtreeWalk walk = new SubtreeWalk(shell.client(), arguments.path(0), SubtreeWalk.ALL, shell.omissions());
        Output output = new Output(shell);
        for (SubtreeWalk.Found found = walk.next(); found != null; found = walk.next()) {
            String path = found.path();
            if (found.depth() > 0 && wanted.matcher(ZnodePath.name(path)).matches()) {
                output.path(path);
            }
        }
    }

    private static String wildcards(String name) {
        StringBuilder pattern = new StringBuilder();
        name.codePoints()
                .forEach(character -> pattern.append(
                        switch (character) {
                            case '*' -> ".*";
                            case '?' -> ".";
                            default -> Pattern.quote(Character.toString(character));
                        }));
        return pattern.toString();
    }

    private static Pattern pattern(String expression, Arguments arguments) {
        try {
            return Pattern.compile(
                    expression, arguments.has("i") ? Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE : 0);
        } catch (PatternSyntaxException e) {
            throw new CommandException("\"" + expression + "\" is not a regular expression: " + e.getDescription());
        }
    }

    private static void grep(Arguments arguments, ShellSession shell) throws InterruptedException {
        Pattern wanted = pattern(arguments.has("E") ? arguments.word(0) : Pattern.quote(arguments.word(0)), arguments);
        ZnodeReader reader =
                new ZnodeReader(shell.client(), arguments.path(1), ZnodeReader.Scope.DATA, shell.omissions());
        Output output = new Output(shell);
        for (ZnodeCopy znode = reader.next(); znode != null; znode = reader.next()) {
            String path = znode.path();
            DataText.text(znode.data())
                    .lines()
                    .filter(line -> wanted.matcher(line).find())
                    .forEach(line -> output.result(
                            path + ": " + shortened(line),
                            new Fields().with("path", path).with("line", line)));
        }
    }

    private static String shortened(String line) {
        return line.length() > SHOWN ? line.substring(0, SHOWN) + "..." : line;
    }
}
