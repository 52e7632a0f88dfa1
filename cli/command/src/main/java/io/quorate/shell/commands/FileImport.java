package io.quorate.shell.commands;

import io.quorate.client.Client;
import io.quorate.client.CreateMode;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.command.Progress;
import io.quorate.export.ExportReader;
import io.quorate.export.ExportedZnode;
import io.quorate.export.ImportSteps;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.ShellSession;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;

/// One run of `import`. It reads the file several times, so the file may have any size.
final class FileImport {
    /// Creations in flight.
    private static final int AHEAD = 100;

    private static final ExportReader.Options OPTIONS = new ExportReader.Options(Long.MAX_VALUE, true);

    private interface Visitor {
        void visit(ExportedZnode znode) throws InterruptedException;
    }

    private final Arguments arguments;
    private final ShellSession shell;
    private final Progress progress;

    /// The znodes of the current reading.
    private final AtomicLong visited = new AtomicLong();

    private boolean hasCounters;

    private FileImport(Arguments arguments, ShellSession shell, Progress progress) {
        this.arguments = arguments;
        this.shell = shell;
        this.progress = progress;
    }

    static void run(Arguments arguments, ShellSession shell) throws InterruptedException {
        Path file = Path.of(arguments.word(0));
        try (Progress progress = Progress.onTerminal()) {
            FileImport run = new FileImport(arguments, shell, progress);
            if (Files.isRegularFile(file)) {
                run.from(file);
            } else {
                run.fromPipe(file);
            }
        } catch (IOException e) {
            throw FileFailure.of("read", arguments.word(0), e);
        }
    }

    /// A pipe such as `/dev/stdin` can be read only once.
    private void fromPipe(Path pipe) throws IOException, InterruptedException {
        // Only its owner can read it.
        Path copy = Files.createTempFile("quorate-import-", null);
        copy.toFile().deleteOnExit();
        try {
            try (InputStream in = Files.newInputStream(pipe);
                    OutputStream out = Files.newOutputStream(copy)) {
                in.transferTo(out);
            }
            from(copy);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    private void from(Path file) throws IOException, InterruptedException {
        // The whole file is checked before anything is changed.
        progress.show(() -> "Checking the file: %,d znodes".formatted(visited.get()));
        String from = read(file, znode -> hasCounters |= znode.counter() >= 0);
        long total = visited.get();
        String to = arguments.count() > 1 ? arguments.path(1) : from;
        Client client = shell.client();

        show("Importing", total);
        Pipeline pipeline = new Pipeline(AHEAD);
        read(file, znode -> {
            String there = ZnodeCopy.moved(znode.path(), from, to);
            if (there.equals("/")) {
                return;
            }
            pipeline.send(
                    () -> client.create(there, znode.data(), znode.acl(), CreateMode.PERSISTENT, 0),
                    znode.data().length + there.length(),
                    e -> retry(to, new ExportedZnode(there, znode.data(), znode.acl(), -1), e, client));
            if (visited.get() == 0 || (to.equals("/") && visited.get() == 1)) {
                // Nothing else is created unless the first one succeeds.
                pipeline.finish();
            }
        });
        pipeline.finish();

        if (hasCounters) {
            show("Restoring sequence numbers", total);
            ImportSteps steps = new ImportSteps(client);
            read(file, znode -> steps.raiseCounter(ZnodeCopy.moved(znode.path(), from, to), znode.counter()));
        }
        progress.hide();
        new Output(shell)
                .done(
                        "Imported " + total + " znodes below " + to,
                        json -> json.text("path", to).number("imported", total));
    }

    private void show(String step, long total) {
        visited.set(0);
        progress.show(() -> {
            long done = visited.get();
            return "%s: %,d of %,d znodes (%d %%)".formatted(step, done, total, 100 * done / Math.max(1, total));
        });
    }

    /// @return what the znodes of the file are below
    private String read(Path file, Visitor visitor) throws IOException, InterruptedException {
        try (InputStream in = Files.newInputStream(file)) {
            ExportReader reader = new ExportReader(in, arguments.word(0), OPTIONS);
            for (ExportedZnode znode = reader.next(); znode != null; znode = reader.next()) {
                visitor.visit(znode);
                visited.incrementAndGet();
            }
            return reader.path();
        }
    }

    private void retry(String top, ExportedZnode znode, RequestException e, Client client) throws InterruptedException {
        String path = znode.path();
        if (e.is(Failure.NO_NODE)) {
            try {
                new ImportSteps(client).createParents(top, path);
                var unused = Client.await(client.create(path, znode.data(), znode.acl(), CreateMode.PERSISTENT, 0));
            } catch (RequestException again) {
                throw again.is(Failure.NO_NODE)
                        ? Failures.explained("The parent of " + top + " does not exist. Create it first.", again)
                        : again;
            }
        } else if (!e.is(Failure.NODE_EXISTS)) {
            throw e;
        } else if (arguments.has("f")) {
            var unused = Client.await(client.setData(path, znode.data(), Client.ANY_VERSION));
            var unusedStat = Client.await(client.setAcl(path, znode.acl(), Client.ANY_VERSION));
        } else {
            throw Failures.explained(path + " exists already; use -f to overwrite it.", e);
        }
    }
}
