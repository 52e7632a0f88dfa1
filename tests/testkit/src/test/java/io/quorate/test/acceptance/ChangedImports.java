package io.quorate.test.acceptance;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/// Runs a test class of Curator's as if its imports had been changed to ours: the names are replaced in its bytecode,
/// which is simple as both packages have names of the same length.
final class ChangedImports extends ClassLoader {
    private static final Pattern REPLACED = Pattern.compile(
            "org/apache/curator/test/(TestingServer|TestingCluster|TestingZooKeeperServer|InstanceSpec)");

    /// It assumes that a new thread runs before the server has answered. If that thread is late, it fails on ZooKeeper
    /// too.
    private static final String HAS_A_RACE = "testResettingOfLeadershipAfterConcurrentLeadershipChange()";

    private ChangedImports() {}

    /// @param arguments the name of the class
    static void main(String[] arguments) throws ClassNotFoundException {
        var loader = new ChangedImports();
        Thread.currentThread().setContextClassLoader(loader);
        PostDiscoveryFilter reliable = test -> FilterResult.includedIf(!HAS_A_RACE.equals(test.getDisplayName()));
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(loader.loadClass(arguments[0])))
                .filters(reliable)
                .configurationParameter("junit.jupiter.execution.timeout.default", "3m");
        var results = new SummaryGeneratingListener();
        LauncherFactory.create().execute(request.build(), results);
        var summary = results.getSummary();
        summary.printFailuresTo(new PrintWriter(System.out, true, StandardCharsets.UTF_8), 12);
        System.out.println(summary.getTestsSucceededCount() + " passed in " + arguments[0]);
        System.exit(summary.getTotalFailureCount() == 0 ? 0 : 1);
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
