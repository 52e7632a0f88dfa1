package io.quorate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// In a shaded jar without `Multi-Release`, a server meets the classes for Java 11, whose records do
/// not extend `Record`.
final class ShadedServerTest {
    private static final List<String> FOLDERS =
            List.of("../core/target/shipped", "../sasl/target/shipped", "target/classes");

    @Test
    void allClassesPassTheVerifier() throws Exception {
        List<String> classPath = new ArrayList<>(FOLDERS);
        classPath.addAll(List.of(System.getProperty("java.class.path").split(File.pathSeparator, -1)));
        List<URL> urls = new ArrayList<>();
        for (String entry : classPath) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        List<String> rejected = new ArrayList<>();
        try (var loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            assertThat(loader.loadClass("io.quorate.model.Stat").isRecord()).isFalse();
            for (String folder : FOLDERS) {
                for (String name : classesIn(Path.of(folder))) {
                    try {
                        // This links the class, and does not initialize it.
                        var _ = loader.loadClass(name).getDeclaredConstructors();
                    } catch (VerifyError e) {
                        rejected.add(e.toString().replaceFirst("(?s)Current Frame.*", ""));
                    }
                }
            }
        }
        assertThat(rejected)
                .as("Where different records meet in an expression, use if and else")
                .isEmpty();
    }

    private static List<String> classesIn(Path folder) throws Exception {
        try (Stream<Path> files = Files.walk(folder.resolve("io"))) {
            return files.map(file -> folder.relativize(file).toString())
                    .filter(name -> name.endsWith(".class"))
                    .map(name -> name.replace(".class", "").replace(File.separatorChar, '.'))
                    .toList();
        }
    }
}
