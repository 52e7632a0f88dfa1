package io.quorate.shell.commands;

import io.quorate.admin.Fields;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.command.CommandException;
import io.quorate.command.Sentences;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.Command;
import io.quorate.shell.session.ShellSession;
import io.quorate.subtree.ExportedZnode;
import io.quorate.subtree.MultiPipeline;
import io.quorate.subtree.Omissions;
import io.quorate.subtree.Pipeline;
import io.quorate.subtree.SubtreeCopy;
import io.quorate.subtree.TemporaryAcls;
import io.quorate.subtree.ZnodeCopy;
import io.quorate.subtree.ZnodePaths;
import io.quorate.subtree.ZnodeReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/// The commands that copy and move a subtree. ZooKeeper's command line does not have them.
final class CopyCommands {
    private CopyCommands() {}

    static List<Command> all() {
        return List.of(
                Command.named("cp", "[-f] from to")
                        .flag("f", "overwrite existing znodes")
                        .flag("r", "without effect: a copy is always recursive")
                        .examples("cp /app /app-old", "cp /app zk2.example.com:2181/app")
                        .does(
                                "copy a znode and all below it, with data and ACLs; host:port/path is in another ensemble",
                                CopyCommands::copy),
                Command.named("mv", "from to")
                        .examples("mv /app/old /app/new")
                        .does("move a znode and all below it, all at once or not at all", CopyCommands::move));
    }

    /// What `cp` or `export` has written, and the ephemerals that it has left out.
    record Counts(long znodes, long ephemerals) {
        String text() {
            return Sentences.count(znodes, "znode")
                    + (ephemerals == 0 ? "" : "; left out " + Sentences.count(ephemerals, "ephemeral"));
        }
    }

    private static void refuseBelowItself(ZnodeLocation from, ZnodeLocation to) throws InterruptedException {
        if (from.contains(to)) {
            throw new CommandException(to + " is " + from + " itself or below it.");
        }
    }

    // ---- cp

    private static void copy(Arguments arguments, ShellSession shell) throws InterruptedException {
        try (ZnodeLocation from = ZnodeLocation.of(arguments, 0, "/", shell);
                ZnodeLocation to = ZnodeLocation.of(arguments, 1, from.path(), shell)) {
            refuseBelowItself(from, to);
            TemporaryAcls acls = new TemporaryAcls(to.client());
            Counts copied;
            try {
                copied = copyAll(from, to, arguments.has("f"), acls, shell.omissions());
            } finally {
                acls.restoreAll();
            }
            new Output(shell)
                    .done(
                            "Copied " + copied.text(),
                            new Fields()
                                    .with("from", from.toString())
                                    .with("to", to.toString())
                                    .with("copied", copied.znodes())
                                    .with("ephemerals", copied.ephemerals()));
        }
    }

    private static Counts copyAll(
            ZnodeLocation from, ZnodeLocation to, boolean overwrites, TemporaryAcls acls, Omissions omissions)
            throws InterruptedException {
        ZnodeReader reader = new ZnodeReader(from.client(), from.path(), ZnodeReader.Scope.COPIES, omissions);
        Pipeline pipeline = new Pipeline();
        AtomicLong copied = new AtomicLong();
        long ephemerals = 0;
        for (ZnodeCopy znode = reader.next(); znode != null; znode = reader.next()) {
            if (znode.isEphemeral()) {
                ephemerals++;
                continue;
            }
            ExportedZnode wanted = znode.at(ZnodePaths.moved(znode.path(), from.path(), to.path()));
            acls.restoreOutside(wanted.path(), pipeline);
            Optional<ExportedZnode> wide = acls.widen(wanted, znode.permissionsToFill(), pipeline);
            if (wide.isPresent()) {
                // It is sent alone, so that the count shows whether it was written.
                pipeline.finish();
            }
            ExportedZnode copy = wide.orElse(wanted);
            long before = copied.getAndIncrement();
            if (before == 0) {
                // Nothing else is copied unless the top succeeds.
                pipeline.send(() -> copy.create(to.client()), 0, e -> {
                    if (e.is(Failure.NO_NODE)) {
                        throw missingParent(to, e);
                    }
                    replace(copy, to, overwrites, e);
                });
                pipeline.finish();
            } else {
                pipeline.send(() -> copy.create(to.client()), copy.requestBytes(), e -> {
                    try {
                        replace(copy, to, overwrites, e);
                    } catch (RequestException refusal) {
                        copied.decrementAndGet();
                        omissions.add(copy.path(), refusal, "write it");
                    }
                });
            }
            if (wide.isPresent()) {
                pipeline.finish();
                if (copied.get() > before) {
                    acls.onWritten(wanted);
                }
            }
        }
        pipeline.finish();
        return new Counts(copied.get(), ephemerals);
    }

    private static void replace(ExportedZnode copy, ZnodeLocation to, boolean overwrites, RequestException e)
            throws InterruptedException {
        if (!e.is(Failure.NODE_EXISTS)) {
            throw e;
        }
        if (!overwrites) {
            throw existsAlready(e);
        }
        copy.overwrite(to.client());
    }

    static CommandException existsAlready(RequestException e) {
        return Failures.explained(e.path() + " exists already; use -f to overwrite it.", e);
    }

    static CommandException missingParent(ZnodeLocation to, RequestException e) {
        return Failures.explained("The parent of " + to + " does not exist. Create it first, with create -p.", e);
    }

    // ---- mv

    /// Uses one request, so that clients see either the old or the new subtree. Fails if a znode has changed
    /// meanwhile.
    private static void move(Arguments arguments, ShellSession shell) throws InterruptedException {
        String from = arguments.path(0);
        String to = arguments.path(1);
        refuseBelowItself(new ZnodeLocation(shell.client(), null, from), new ZnodeLocation(shell.client(), null, to));
        List<ZnodeCopy> copies = readAll(from, shell);
        new SubtreeCopy(shell.client(), copies, from, to).move();
        new Output(shell)
                .done(
                        "Moved " + Sentences.count(copies.size(), "znode"),
                        new Fields().with("from", from).with("to", to).with("moved", copies.size()));
    }

    /// Every parent before its children.
    private static List<ZnodeCopy> readAll(String from, ShellSession shell) throws InterruptedException {
        Omissions omissions = shell.omissions();
        ZnodeReader reader = new ZnodeReader(shell.client(), from, ZnodeReader.Scope.COPIES, omissions);
        List<ZnodeCopy> copies = new ArrayList<>();
        long bytes = 0;
        for (ZnodeCopy copy = reader.next(); copy != null; copy = reader.next()) {
            if (copy.isEphemeral()) {
                throw new CommandException(copy.path() + " is ephemeral and cannot be moved.");
            }
            copies.add(copy);
            bytes += copy.at(copy.path()).requestBytes() + copy.path().length();
            if (bytes > MultiPipeline.DEFAULT_BYTES) {
                throw new CommandException(from
                        + " is too large to be moved in one request. Use cp, and deleteall when no client uses the old"
                        + " path.");
            }
        }
        if (omissions.count() > 0) {
            throw new CommandException("Nothing was moved, as a part of " + from + " cannot be read:"
                    + System.lineSeparator() + omissions.text());
        }
        return copies;
    }
}
