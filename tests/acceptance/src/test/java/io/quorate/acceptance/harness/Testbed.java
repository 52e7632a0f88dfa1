package io.quorate.acceptance.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/// Owns a test's working directory, ensembles and other resources. As a static field it cleans up after the last
/// test of the class, otherwise after each test. After a failure it stops the servers but keeps the directory.
public final class Testbed implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    private final Deque<AutoCloseable> open = new ArrayDeque<>();
    private Path directory = Path.of("");
    private boolean forWholeClass;
    private boolean failed;
    private int ensembles;

    @Override
    public void beforeAll(ExtensionContext context) {
        forWholeClass = true;
        enter(context.getRequiredTestClass().getSimpleName());
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        if (!forWholeClass) {
            enter(context.getRequiredTestClass().getSimpleName() + "/"
                    + context.getRequiredTestMethod().getName());
        }
    }

    @Override
    public void afterEach(ExtensionContext context) throws Exception {
        failed |= context.getExecutionException().isPresent();
        if (!forWholeClass) {
            leave();
        }
    }

    @Override
    public void afterAll(ExtensionContext context) throws Exception {
        if (forWholeClass) {
            failed |= context.getExecutionException().isPresent();
            leave();
        }
    }

    private void enter(String name) {
        directory = emptied(Archive.WORK_DIRECTORY.resolve("stage").resolve(name));
        failed = false;
        ensembles = 0;
    }

    private void leave() throws Exception {
        while (!open.isEmpty()) {
            open.pop().close();
        }
        if (failed) {
            System.out.println("Servers' files and logs are kept in " + directory);
        } else {
            remove(directory);
        }
    }

    /// The test's working directory.
    public Path directory() {
        return directory;
    }

    /// Three servers, not started yet.
    public Ensemble ensemble(Flavor flavor) {
        return ensemble(Collections.nCopies(3, flavor), Map.of());
    }

    /// Servers 1, 2 ... of these flavors, not started yet.
    ///
    /// @param settings keys of `zoo.cfg` that override the tests' defaults
    public Ensemble ensemble(List<Flavor> flavors, Map<String, String> settings) {
        return closing(new Ensemble(directory.resolve("ensemble-" + ++ensembles), flavors, settings, false));
    }

    /// An ensemble with observers or with servers that join later, not started yet.
    public Ensemble ensemble(Ensemble.Plan plan, Map<String, String> settings) {
        return closing(new Ensemble(directory.resolve("ensemble-" + ++ensembles), plan, settings, false));
    }

    /// Servers with {@link Ensemble#cables} between them, not started yet.
    public Ensemble proxiedEnsemble(int servers, Map<String, String> settings) {
        List<Flavor> flavors = Collections.nCopies(servers, Flavor.underTest());
        return closing(new Ensemble(directory.resolve("ensemble-" + ++ensembles), flavors, settings, true));
    }

    /// The planned servers with {@link Ensemble#cables} between them, not started yet.
    public Ensemble proxiedEnsemble(Ensemble.Plan plan, Map<String, String> settings) {
        return closing(new Ensemble(directory.resolve("ensemble-" + ++ensembles), plan, settings, true));
    }

    /// Closes the resource after the test. Resources are closed in reverse order.
    public <T extends AutoCloseable> T closing(T resource) {
        open.push(resource);
        return resource;
    }

    static Path emptied(Path directory) {
        remove(directory);
        try {
            return Files.createDirectories(directory).toAbsolutePath();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create " + directory, e);
        }
    }

    /// Deletes a directory recursively, if it exists.
    public static void remove(Path directory) {
        if (!Files.exists(directory)) {
            return;
        }
        try (Stream<Path> tree = Files.walk(directory)) {
            for (Path path : tree.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot remove " + directory, e);
        }
    }
}
