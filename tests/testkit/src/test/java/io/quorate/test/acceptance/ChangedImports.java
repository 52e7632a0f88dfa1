package io.quorate.test.acceptance;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/// Runs a test class of Curator's as if its imports had been changed to ours: the names are replaced in its bytecode,
/// which is simple as both packages have names of the same length.
final class ChangedImports extends ClassLoader {
    private static final Pattern REPLACED = Pattern.compile(
            "org/apache/curator/test/(TestingServer|TestingCluster|TestingZooKeeperServer|InstanceSpec)");

    /// As in Curator's own build. Some tests have races, also on ZooKeeper: they fail if a thread starts late.
    private static final int MAX_RUNS = 3;

    /// These fail in up to every second run, on the kit and on ZooKeeper.
    private static final Pattern RACIEST =
            Pattern.compile(".*TestLeaderLatch].*(testCallbackNotifyLeader|testNoServerAtStart).*");

    private static final int MAX_RUNS_OF_RACIEST = 15;

    /// Begins a line for each repeat. The long check prints these lines.
    static final String REPEATED = "Repeated: ";

    private ChangedImports() {}

    /// @param arguments the name of the class
    static void main(String[] arguments) throws ClassNotFoundException {
        var loader = new ChangedImports();
        Thread.currentThread().setContextClassLoader(loader);
        TestExecutionSummary summary = run(List.of(DiscoverySelectors.selectClass(loader.loadClass(arguments[0]))));
        long passed = summary.getTestsSucceededCount();
        for (int runs = 1; runs < maxRuns(summary) && summary.getTotalFailureCount() > 0; runs++) {
            List<DiscoverySelector> failed = new ArrayList<>();
            for (TestExecutionSummary.Failure failure : summary.getFailures()) {
                TestIdentifier test = failure.getTestIdentifier();
                System.out.println(REPEATED + test.getDisplayName() + ", after " + failure.getException());
                failed.add(DiscoverySelectors.selectUniqueId(test.getUniqueId()));
            }
            summary = run(failed);
            passed += summary.getTestsSucceededCount();
        }
        summary.printFailuresTo(new PrintWriter(System.out, true, StandardCharsets.UTF_8), 12);
        System.out.println(passed + " passed in " + arguments[0]);
        System.exit(summary.getTotalFailureCount() == 0 ? 0 : 1);
    }

    private static int maxRuns(TestExecutionSummary last) {
        boolean onlyRaciestFailed = last.getFailures().stream()
                .map(failure -> failure.getTestIdentifier().getUniqueId())
                .allMatch(RACIEST.asMatchPredicate());
        return onlyRaciestFailed ? MAX_RUNS_OF_RACIEST : MAX_RUNS;
    }

    private static TestExecutionSummary run(List<DiscoverySelector> tests) {
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(tests)
                .configurationParameter("junit.jupiter.execution.timeout.default", "3m");
        var results = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request.build(), results);
        return results.getSummary();
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("org.apache.curator.")) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        String file = name.replace('.', '/');
        try (InputStream in = getResourceAsStream(file + ".class")) {
            if (in == null || REPLACED.matcher(file).matches()) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = REPLACED.matcher(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1))
                    .replaceAll("io/quorate/test/curator/$1")
                    .getBytes(StandardCharsets.ISO_8859_1);
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }
}
