package io.quorate.test.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.File;
import java.net.URL;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Curator's own tests of its recipes, from its published jar, on our `TestingServer` and `TestingCluster`.
final class CuratorRecipesTest {
    private static final String RECIPES = "org.apache.curator.framework.recipes.";

    /// They mostly sleep. Each has a JVM of its own, as they change system properties.
    private static final int AT_ONCE = 8;

    /// Its faults come from a subclass of ZooKeeper's server.
    private static final String NEEDS_ZOOKEEPER = RECIPES + "leader.TestLeaderSelectorEdges";

    /// Its client must connect within half a second, so it runs while no other JVM starts.
    private static final String RUNS_ALONE = "org.apache.curator.connection.TestThreadLocalRetryLoop";

    @Test
    void someThatDependLittleOnTiming(@TempDir Path folder) throws Exception {
        assertThat(Programs.java(folder, ChangedImports.class, RECIPES + "locks.TestLockACLs"))
                .containsPattern("(?m)^[2-9] passed in")
                .doesNotContain(ChangedImports.REPEATED);
    }

    @Test
    @Tag("long")
    void all(@TempDir Path folder) throws Exception {
        URL tests = Class.forName(NEEDS_ZOOKEEPER)
                .getProtectionDomain()
                .getCodeSource()
                .getLocation();
        try (var jar = new JarFile(new File(tests.toURI()))) {
            List<String> all = jar.stream()
                    .map(JarEntry::getName)
                    .filter(file -> file.matches(".*/Test\\w+\\.class"))
                    .map(file -> file.replace(".class", "").replace('/', '.'))
                    .filter(name -> !name.equals(NEEDS_ZOOKEEPER) && !name.equals(RUNS_ALONE))
                    .toList();
            assertThat(passed(List.of(RUNS_ALONE), folder)).isPositive();
            assertThat(passed(all, folder)).isGreaterThan(250);
        }
    }

    private static int passed(List<String> classes, Path folder) throws Exception {
        try (var threads = Executors.newFixedThreadPool(AT_ONCE)) {
            List<Future<String>> runs = classes.stream()
                    .map(name -> threads.submit(() -> Programs.java(folder, ChangedImports.class, name)))
                    .toList();
            assertAll(runs.stream().map(run -> run::get));
            int passed = 0;
            for (Future<String> run : runs) {
                run.get()
                        .lines()
                        .filter(line -> line.startsWith(ChangedImports.REPEATED))
                        .forEach(System.out::println);
                Matcher count = Pattern.compile("(\\d+) passed in").matcher(run.get());
                assertThat(count.find()).isTrue();
                passed += Integer.parseInt(count.group(1));
            }
            return passed;
        }
    }
}
