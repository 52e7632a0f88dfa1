package io.quorate.acceptance.harness;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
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
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/// Owns a test's working directory, ensembles and other resources. As a static field it cleans up after the last
/// test of the class, otherwise after each test. After a failure it stops the servers but keeps the directory.
public final class Testbed
        implements BeforeAllCallback,
                BeforeEachCallback,
                AfterEachCallback,
                AfterAllCallback,
                TestExecutionExceptionHandler {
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
                    + context.getRequiredTestMethod().getName() + invocation(context));
        }
    }

    /// The number of a parameterized case, so that the next case does not delete the files of a failed one.
    private static String invocation(ExtensionContext context) {
        String id = context.getUniqueId();
        return id.contains("#") ? "-" + id.substring(id.lastIndexOf('#') + 1, id.length() - 1) : "";
    }

    /// Adds what the servers were doing to a timeout, because a build server may not keep their logs.
    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        if (!(failure instanceof Eventually.TimedOut)) {
            throw failure;
        }
        var message = new StringBuilder(String.valueOf(failure.getMessage()));
        for (AutoCloseable resource : open) {
            if (resource instanceof Ensemble ensemble) {
                for (Member member : ensemble.members()) {
                    message.append("; server %d: %s".formatted(member.id(), member.lastState()));
                }
            }
        }
        var explained = new AssertionError(message.toString(), failure);
        explained.setStackTrace(failure.getStackTrace());
        throw explained;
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
        return ensemble(3, flavor, Map.of());
    }

    /// Servers of the flavor under test, not started yet.
    public Ensemble ensemble(int servers, Map<String, String> settings) {
        return ensemble(servers, Flavor.underTest(), settings);
    }

    public Ensemble ensemble(int servers, Flavor flavor, Map<String, String> settings) {
        return ensemble(Collections.nCopies(servers, flavor), settings);
    }

    /// Starts a standalone server and blocks until it serves.
    public Member standalone(Flavor flavor, Map<String, String> settings) {
        return ensemble(1, flavor, settings).start().member(1);
    }

    /// Servers 1, 2 ... of these flavors, not started yet.
    ///
    /// @param settings keys of `zoo.cfg` that override the tests' defaults
    public Ensemble ensemble(List<Flavor> flavors, Map<String, String> settings) {
        return ensemble(new Ensemble.Plan(flavors), settings);
    }

    /// An ensemble with observers or with servers that join later, not started yet.
    public Ensemble ensemble(Ensemble.Plan plan, Map<String, String> settings) {
        return ensemble(plan, settings, Ensemble.Network.DIRECT);
    }

    /// Servers of the flavor under test with {@link Ensemble#proxies} between them, not started yet.
    public Ensemble proxiedEnsemble(int servers, Map<String, String> settings) {
        return proxiedEnsemble(new Ensemble.Plan(Collections.nCopies(servers, Flavor.underTest())), settings);
    }

    public Ensemble proxiedEnsemble(Ensemble.Plan plan, Map<String, String> settings) {
        return ensemble(plan, settings, Ensemble.Network.PROXIES_BY_PORT);
    }

    /// Like {@link #proxiedEnsemble}, but all servers have the same `server.N` lines, so a reconfiguration keeps the
    /// proxies in place. The servers are processes, and need Linux.
    public Ensemble reconfigurableProxiedEnsemble(Ensemble.Plan plan, Map<String, String> settings) {
        return ensemble(plan, settings, Ensemble.Network.PROXIES_BY_NAME);
    }

    /// Servers that listen on all addresses, and whose names only the test's name servers know. Give each server a
    /// network namespace before it starts.
    public Ensemble ensembleWithHostNames(int servers, Flavor flavor, Map<String, String> settings) {
        var plan = new Ensemble.Plan(Collections.nCopies(servers, flavor));
        return ensemble(plan, settings, Ensemble.Network.DIRECT_BY_NAME);
    }

    private Ensemble ensemble(Ensemble.Plan plan, Map<String, String> settings, Ensemble.Network network) {
        return closing(new Ensemble(directory.resolve("ensemble-" + ++ensembles), plan, settings, network));
    }

    /// An {@link Archive#script} that runs in the test's directory.
    public Command script(String name, Object... arguments) {
        return Archive.script(name, arguments).in(directory);
    }

    /// Runs `bin/quorate` in the test's directory.
    public Command.Outcome quorate(Object... arguments) {
        return script("quorate", arguments).run();
    }

    /// Starts a command in the test's directory, and stops it after the test.
    public Background start(Command command) throws IOException {
        Path log = Files.createTempFile(directory, "command-", ".log");
        return closing(new Background(command.in(directory).startWithLog(log), log));
    }

    /// Moves the data directory of a member to a small disk. Skips the test if mounting is not permitted.
    public Volume volume(Member member, int sizeKib) throws IOException {
        Volume volume = Volume.mount(member.directory().resolve("volume"), sizeKib);
        assumeTrue(volume != null, "mounting a file system is not permitted");
        Path data = closing(volume).root().resolve("data");
        member.setDirectories(data, data);
        return volume;
    }

    /// A session that is closed after the test.
    public StockClient connect(Member... members) {
        return closing(StockClient.connect(List.of(members)));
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
