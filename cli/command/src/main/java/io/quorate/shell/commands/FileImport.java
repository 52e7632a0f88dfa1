package io.quorate.shell.commands;

import io.quorate.admin.Fields;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.command.Progress;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.ShellSession;
import io.quorate.subtree.ExportReader;
import io.quorate.subtree.ExportedZnode;
import io.quorate.subtree.SubtreeImport;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// One run of `import`. It reads the file several times, so the file may have any size.
final class FileImport {
    private interface Visitor {
        void visit(ExportedZnode znode, @Nullable ExportedZnode next) throws InterruptedException;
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
            throw Failures.ofFile("read", arguments.word(0), e);
        }
    }

    /// A pipe such as `/dev/stdin` can be read only once.
    private void fromPipe(Path pipe) throws IOException, InterruptedException {
        // Only its owner can read it.
        Path copy = Files.createTempFile("quorate-import-", null);
        copy.toFile().deleteOnExit();
        try {
            try (OutputStream out = Files.newOutputStream(copy)) {
                Files.copy(pipe, out);
            }
            from(copy);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    private void from(Path file) throws IOException, InterruptedException {
        // The whole file is checked before anything is changed.
        progress.show(() -> "Checking the file: %,d znodes".formatted(visited.get()));
        String from = read(file, (znode, next) -> hasCounters |= znode.counter() >= 0);
        long total = visited.get();
        String to = arguments.count() > 1 ? arguments.path(1) : from;
        SubtreeImport run = new SubtreeImport(shell.client(), from, to, arguments.has("f"));

        show("Importing", total);
        try {
            read(file, run::add);
            run.finish();
        } catch (RequestException e) {
            if (e.is(Failure.NO_NODE)) {
                throw Failures.explained("The parent of " + to + " does not exist. Create it first.", e);
            }
            throw e.is(Failure.NODE_EXISTS) ? CopyCommands.existsAlready(e) : e;
        } finally {
            run.restoreAcls();
        }
        if (hasCounters) {
            show("Restoring sequence numbers", total);
            read(file, (znode, next) -> run.raiseCounter(znode));
        }
        progress.hide();
        new Output(shell)
                .done(
                        "Imported " + total + " znodes below " + to,
                        new Fields().with("path", to).with("imported", total));
    }

    private void show(String step, long total) {
        visited.set(0);
        progress.show(() -> {
            long done = visited.get();
            return "%s: %,d of %,d znodes (%d %%)".formatted(step, done, total, 100 * done / Math.max(1, total));
        });
    }

    /// @return the root path of the file's znodes
    private String read(Path file, Visitor visitor) throws IOException, InterruptedException {
        try (InputStream in = Files.newInputStream(file)) {
            ExportReader reader = new ExportReader(in, arguments.word(0), Long.MAX_VALUE, true);
            ExportedZnode znode = reader.next();
            while (znode != null) {
                ExportedZnode next = reader.next();
                visitor.visit(znode, next);
                znode = next;
                visited.incrementAndGet();
            }
            return reader.path();
        }
    }
}
