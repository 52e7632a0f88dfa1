package io.quorate.shell.commands;

import io.quorate.client.Client;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.CommandFailedException;
import io.quorate.shell.session.Flag;
import io.quorate.shell.session.ShellSession;
import java.util.List;

/// `rm`, `delete` and `deleteall` of `quorate shell`.
final class RemoveCommands {
    private RemoveCommands() {}

    static List<Command> all() {
        Flag version = new Flag("v", "version", "only if the znode has this version");
        return List.of(
                new Command(
                                "rm",
                                "[-r] [-f] [-v version] path...",
                                "delete znodes; with -r also all below them",
                                1,
                                List.of(
                                        Flag.of("r", "recursive; at a terminal it asks first"),
                                        Flag.of("f", "do not ask, and ignore missing znodes"),
                                        version),
                                RemoveCommands::remove)
                        .with(Command.ANY, "rm /app/a /app/b", "rm -r /app"),
                new Command(
                                "delete",
                                "[-v version] path...",
                                "delete znodes without children",
                                1,
                                List.of(version),
                                RemoveCommands::remove)
                        .with(Command.ANY, "delete /app/a /app/b"),
                new Command(
                                "deleteall",
                                "[-b batch size] path...",
                                "delete znodes and all below them, without a question",
                                1,
                                List.of(new Flag("b", "size", "znodes per request (1000)")),
                                (arguments, shell) -> Failures.forEachPath(
                                        arguments, 0, shell, path -> removeAll(path, batch(arguments), shell)))
                        .with(Command.ANY, "deleteall /app"));
    }

    private static int batch(Arguments arguments) {
        String size = arguments.value("b");
        return size == null
                ? SubtreeDeletion.DEFAULT_BATCH
                : Arguments.number(size, "-b is \"" + size + "\"; expected a number of znodes");
    }

    private static void remove(Arguments arguments, ShellSession shell) throws InterruptedException {
        if (arguments.has("v") && (arguments.count() > 1 || arguments.has("r"))) {
            throw arguments.wrong("-v applies to a single znode.");
        }
        Failures.forEachPath(arguments, 0, shell, path -> {
            try {
                if (!arguments.has("r")) {
                    removeOne(path, arguments.version(), shell);
                } else if (arguments.has("f") || confirms(path, shell)) {
                    removeAll(path, SubtreeDeletion.DEFAULT_BATCH, shell);
                }
            } catch (RequestException e) {
                if (!arguments.has("f") || !e.is(Failure.NO_NODE)) {
                    throw e;
                }
            }
        });
    }

    private static void removeOne(String path, int version, ShellSession shell) throws InterruptedException {
        refuseRoot(path);
        Client client = shell.client();
        try {
            shell.await(client.delete(path, version));
        } catch (RequestException e) {
            if (e.is(Failure.NOT_EMPTY)) {
                throw Failures.explained(path + " has children. `rm -r " + path + "` deletes them too.", e);
            }
            throw e.is(Failure.BAD_VERSION) ? ChangeCommands.otherVersion(path, version, e, client) : e;
        }
        new Output(shell)
                .done("Deleted " + path, json -> json.text("path", path).number("deleted", 1));
    }

    /// The root of a chroot can be deleted, but then the shell has no root.
    private static void refuseRoot(String path) {
        if (path.equals("/")) {
            throw new CommandFailedException("The root cannot be deleted. Name znodes below it.");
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

    private static void removeAll(String path, int batch, ShellSession shell) throws InterruptedException {
        refuseRoot(path);
        Omissions omissions = new Omissions();
        long deleted = new SubtreeDeletion(shell.client(), batch, omissions).delete(path);
        new Output(shell)
                .done(
                        "Deleted " + CopyCommands.count(deleted),
                        json -> json.text("path", path).number("deleted", deleted));
        omissions.report();
    }
}
