package io.quorate.shell.commands;

import io.quorate.admin.Fields;
import io.quorate.client.Failure;
import io.quorate.client.RequestException;
import io.quorate.command.ProgressLine;
import io.quorate.shell.session.Arguments;
import io.quorate.shell.session.ShellSession;
import io.quorate.subtree.ExportReader;
import io.quorate.subtree.ImportCheck;
import io.quorate.subtree.ListedZnode;
import io.quorate.subtree.SubtreeImport;
import io.quorate.subtree.ZnodePaths;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// One run of `import`. It reads the file several times, so the file may have any size.
final class FileImport {
    private interface Visitor {
        void visit(ListedZnode znode, @Nullable ListedZnode next) throws IOException, InterruptedException;
    }

    /// The znodes of the file, each directly before its descendants.
    private interface Ordered {
        void forEach(Visitor visitor) throws IOException, InterruptedException;
    }

    private final Arguments arguments;
    private final ShellSession shell;
    private final ProgressLine progress;

    /// The znodes of the current reading.
    private final AtomicLong visited = new AtomicLong();

    private boolean hasAcls;
    private boolean isSorted = true;

    private FileImport(Arguments arguments, ShellSession shell, ProgressLine progress) {
        this.arguments = arguments;
        this.shell = shell;
        this.progress = progress;
    }

    static void run(Arguments arguments, ShellSession shell) throws InterruptedException {
        String name = arguments.word(0);
        try (ProgressLine progress = ProgressLine.onTerminal()) {
            FileImport run = new FileImport(arguments, shell, progress);
            // On macOS, each opening of /dev/stdin goes on where the last one has ended.
            if (!name.equals("-") && !name.equals("/dev/stdin") && Files.isRegularFile(Path.of(name))) {
                run.from(Path.of(name));
            } else {
                run.fromPipe(name);
            }
        } catch (IOException e) {
            throw Failures.ofFile("read", name.equals("-") ? "standard input" : name, e);
        }
    }

    /// A pipe can be read only once.
    private void fromPipe(String name) throws IOException, InterruptedException {
        // Only its owner can read it.
        Path copy = Files.createTempFile("quorate-import-", null);
        copy.toFile().deleteOnExit();
        try {
            try (InputStream in = DataArgument.open(name, "import -", shell);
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
        ImportCheck check = new ImportCheck(shell.client());
        String from = read(file, (listed, next) -> {
            hasAcls |= !listed.znode().acl().isEmpty();
            isSorted &= next == null || ZnodePaths.compare(listed.path(), next.path()) < 0;
            check.add(listed);
        });
        long total = visited.get();
        String to = arguments.count() > 1 ? arguments.path(1) : from;
        check.finish(from, to);
        SubtreeImport run = new SubtreeImport(shell.client(), from, to, arguments.has("f"), check.acceptedBytes());
        if (isSorted) {
            create(run, visitor -> read(file, visitor), total, to);
            return;
        }
        try (ExportOrder sorted = new ExportOrder()) {
            show("Sorting", total);
            read(file, (listed, next) -> sorted.add(listed));
            sorted.sort();
            create(run, visitor -> read(sorted, visitor), total, to);
        }
    }

    private void create(SubtreeImport run, Ordered znodes, long total, String to)
            throws IOException, InterruptedException {
        if (hasAcls) {
            show("Checking the ACLs", total);
            znodes.forEach((listed, next) -> run.check(listed.znode(), next == null ? null : next.znode()));
        }
        show("Importing", total);
        try {
            znodes.forEach((listed, next) -> run.add(listed.znode()));
            run.flush();
        } catch (RequestException e) {
            if (e.is(Failure.NO_NODE) && to.equals(e.path())) {
                throw CopyCommands.missingParent(new ZnodeLocation(shell.client(), null, to), e);
            }
            throw e.is(Failure.NODE_EXISTS) ? CopyCommands.existsAlready(e) : e;
        }
        progress.show(() -> "Restoring sequence numbers");
        List<String> differences = run.finish().sentences();
        progress.hide();
        CopyCommands.report(
                shell,
                "Imported " + total + " znodes below " + to,
                new Fields().with("path", to).with("imported", total),
                differences);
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
            ExportReader reader = new ExportReader(in, arguments.word(0), Long.MAX_VALUE);
            ListedZnode znode = reader.next();
            while (znode != null) {
                ListedZnode next = reader.next();
                visitor.visit(znode, next);
                znode = next;
                visited.incrementAndGet();
            }
            return reader.path();
        }
    }

    private void read(ExportOrder sorted, Visitor visitor) throws IOException, InterruptedException {
        for (int i = 0; i < sorted.size(); i++) {
            visitor.visit(sorted.get(i), i + 1 < sorted.size() ? sorted.get(i + 1) : null);
            visited.incrementAndGet();
        }
    }
}
