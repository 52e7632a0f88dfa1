package io.quorate.shell.commands;

import io.quorate.admin.Fields;
import io.quorate.command.CommandException;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.Flag;
import io.quorate.shell.session.ShellSession;
import io.quorate.subtree.ZnodePaths;
import io.quorate.tree.Quota;
import java.util.List;

/// The commands for quotas.
final class QuotaCommands {
    private static final List<Flag> KINDS = List.of(
            new Flag("n", "val", "soft limit of znodes"),
            new Flag("b", "val", "soft limit of bytes"),
            new Flag("N", "val", "hard limit of znodes"),
            new Flag("B", "val", "hard limit of bytes"));

    private QuotaCommands() {}

    static List<Command> all() {
        return List.of(
                Command.named("setquota", "-n|-b|-N|-B val path")
                        .flags(KINDS)
                        .examples("setquota -N 1000 /app", "setquota -b 1000000 /app")
                        .does("limit the size of a subtree", QuotaCommands::setQuota),
                Command.named("listquota", "path")
                        .examples("listquota /app")
                        .does("show the quota of a znode and its usage", QuotaCommands::listQuota),
                Command.named("delquota", "[-n|-b|-N|-B] path")
                        .flags(KINDS.stream()
                                .map(kind -> Flag.of(kind.name(), kind.meaning()))
                                .toList())
                        .examples("delquota /app")
                        .does("remove a quota, or one of its limits", QuotaCommands::delQuota));
    }

    private static void setQuota(Arguments arguments, ShellSession shell) throws InterruptedException {
        String flag = oneKind(arguments);
        if (flag.isEmpty()) {
            throw arguments.wrong("Missing required option: one of -n, -b, -N, -B");
        }
        String text = String.valueOf(arguments.value(flag));
        long value = Arguments.parse(text, Long::valueOf, "-" + flag + " argument must be a number: " + text);
        String path = arguments.path(0);
        if (ZnodePaths.isWithin(path, Quota.ROOT)) {
            throw new CommandException("cannot set a quota under the path: " + Quota.ROOT);
        }
        if (flag.equalsIgnoreCase("n") && value <= 0) {
            throw new CommandException("the num quota must be greater than zero");
        }
        if (flag.equalsIgnoreCase("b") && value < 0) {
            throw new CommandException("the bytes quota must be greater than or equal to zero");
        }
        new ZnodeQuota(path, shell).set(flag, value);
        new Output(shell).silent(path);
    }

    private static void listQuota(Arguments arguments, ShellSession shell) throws InterruptedException {
        ZnodeQuota quota = new ZnodeQuota(arguments.path(0), shell);
        if (!shell.isZkCli()) {
            quota.show();
        } else {
            quota.list();
        }
    }

    private static void delQuota(Arguments arguments, ShellSession shell) throws InterruptedException {
        String flag = oneKind(arguments);
        ZnodeQuota quota = new ZnodeQuota(arguments.path(0), shell);
        boolean existed = flag.isEmpty() ? quota.delete() : quota.unlimit(flag);
        if (shell.printsJson()) {
            shell.say(new Fields().with("path", arguments.path(0)).with("deleted", existed ? 1 : 0));
        } else if (!existed) {
            shell.out().println("Quota does not exist for " + arguments.word(0));
        }
    }

    /// @return the given flag, or an empty string
    private static String oneKind(Arguments arguments) {
        List<String> given =
                KINDS.stream().map(Flag::name).filter(arguments::has).toList();
        if (given.size() > 1) {
            throw arguments.wrong("Only one of -n, -b, -N, -B: " + String.join(", ", given));
        }
        return given.isEmpty() ? "" : given.getFirst();
    }
}
