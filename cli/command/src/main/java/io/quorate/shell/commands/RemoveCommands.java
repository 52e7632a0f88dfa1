package io.quorate.shell.commands;

import io.quorate.admin.Fields;
import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.command.CommandException;
import io.quorate.command.Sentences;
import io.quorate.shell.format.FailureText;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.ShellSession;
import io.quorate.subtree.MultiPipeline;
import io.quorate.subtree.SubtreeDeletion;
import io.quorate.subtree.SubtreeWalk;
import java.util.List;

/// The commands that delete znodes.
final class RemoveCommands {
    private static final int MAX_IN_FLIGHT = 10;

    private RemoveCommands() {}

    static List<Command> all() {
        return List.of(
                Command.named("delete", "[-v version] path")
                        .flag(WriteCommands.VERSION)
                        .does("delete a znode", RemoveCommands::remove),
                Command.named("deleteall", "path [-b batch size]")
                        .flag("b", "size", "znodes per request (1000); 0: one by one")
                        .does("delete a znode and all below it", RemoveCommands::deleteAllForZkCli));
    }

    static List<Command> own() {
        return List.of(
                Command.named("rm", "[-r] [-f] [-v version] path...")
                        .flag("r", "recursive; at a terminal it asks first")
                        .flag("f", "do not ask, and ignore missing znodes")
                        .flag(WriteCommands.VERSION)
                        .examples("rm /app/a /app/b", "rm -r /app")
                        .does("delete znodes; with -r also all below them", RemoveCommands::remove),
                Command.named("delete", "[-v version] path...")
                        .flag(WriteCommands.VERSION)
                        .examples("delete /app/a /app/b")
                        .does("delete znodes without children", RemoveCommands::remove),
                Command.named("deleteall", "[-b batch size] path...")
                        .flag("b", "size", "znodes per request (1000)")
                        .examples("deleteall /app")
                        .does(
                                "delete znodes and all below them, without a question",
                                (arguments, shell) -> Failures.forEachPath(
                                        arguments, shell, path -> removeAll(path, batch(arguments, shell), shell))));
    }

    private static int batch(Arguments arguments, ShellSession shell) {
        String size = arguments.value("b");
        return size == null || shell.isZkCli()
                ? arguments.number("b", MultiPipeline.DEFAULT_OPERATIONS)
                : Arguments.parse(size, Integer::valueOf, "-b is \"" + size + "\"; expected a number of znodes");
    }

    private static void remove(Arguments arguments, ShellSession shell) throws InterruptedException {
        if (arguments.has("v") && (arguments.count() > 1 || arguments.has("r"))) {
            throw arguments.wrong("-v applies to a single znode.");
        }
        Failures.forEachPath(arguments, shell, path -> {
            try {
                if (!arguments.has("r")) {
                    removeOne(path, arguments.version(), shell);
                } else if (arguments.has("f") || confirms(path, shell)) {
                    removeAll(path, MultiPipeline.DEFAULT_OPERATIONS, shell);
                }
            } catch (RequestException e) {
                if (!arguments.has("f") || !e.is(Failure.NO_NODE)) {
                    throw e;
                }
            }
        });
    }

    private static void removeOne(String path, int version, ShellSession shell) throws InterruptedException {
        if (!shell.isZkCli()) {
            refuseRoot(path);
        }
        Client client = shell.client();
        try {
            shell.await(client.delete(path, version));
        } catch (RequestException e) {
            if (shell.isZkCli()) {
                throw e;
            }
            if (e.is(Failure.NOT_EMPTY)) {
                throw Failures.explained(
                        path + " has children. `rm -r " + shell.quoted(path) + "` deletes them too.", e);
            }
            if (e.is(Failure.NO_AUTH)) {
                throw WriteCommands.forbidden("delete", path, e, shell);
            }
            throw e.is(Failure.BAD_VERSION) ? WriteCommands.otherVersion(path, version, e, client) : e;
        }
        new Output(shell)
                .changed("Deleted " + path, new Fields().with("path", path).with("deleted", 1));
    }

    /// The root of a chroot can be deleted, but then the shell has no root.
    private static void refuseRoot(String path) {
        if (path.equals("/")) {
            throw new CommandException("The root cannot be deleted. Name znodes below it.");
        }
    }

    private static boolean confirms(String path, ShellSession shell) throws InterruptedException {
        refuseRoot(path);
        int below = shell.await(shell.client().getAllChildrenNumber(path));
        boolean confirmed = below == 0
                || shell.confirms("Delete " + path + " and " + (below == 1 ? "1 znode" : "%,d znodes".formatted(below))
                        + " below it?");
        if (!confirmed) {
            new Output(shell).note("Nothing was deleted.");
        }
        return confirmed;
    }

    /// As ZooKeeper's command line: lists all znodes first, and stops at the first failure.
    private static void deleteAllForZkCli(Arguments arguments, ShellSession shell) throws InterruptedException {
        int batch = batch(arguments, shell);
        String top = arguments.path(0);
        Client client = shell.client();
        List<String> paths = SubtreeWalk.pathsByLevel(client, top);
        var multis = new MultiPipeline(
                client, MAX_IN_FLIGHT, batch, MultiPipeline.DEFAULT_BYTES, MultiPipeline.Handler.FAIL);
        try {
            multis.finish(SubtreeDeletion.requests(paths));
        } catch (RequestException e) {
            throw new CommandException(
                    "Failed to delete some node(s) in the subtree!" + System.lineSeparator() + FailureText.forZkCli(e));
        } finally {
            client.awaitEvents();
        }
    }

    private static void removeAll(String path, int batch, ShellSession shell) throws InterruptedException {
        refuseRoot(path);
        long deleted = SubtreeDeletion.delete(shell.client(), path, batch, shell.omissions());
        new Output(shell)
                .done(
                        "Deleted " + Sentences.count(deleted, "znode"),
                        new Fields().with("path", path).with("deleted", deleted));
    }
}
