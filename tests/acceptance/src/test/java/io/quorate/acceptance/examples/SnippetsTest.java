package io.quorate.acceptance.examples;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Javac;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Ports;
import io.quorate.test.Zk;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Compiles every Java snippet of the READMEs and the manual, and runs the whole programs twice.
///
/// An excerpt is compiled as the example that contains it, which has tests of its own. Any other snippet must compile
/// with nothing but {@link #IMPORTS}. So if javac misses a variable, an excerpt may differ from its example.
@Timeout(value = 3, unit = TimeUnit.MINUTES)
final class SnippetsTest extends OnTestbed {
    private static final String IMPORTS = """
            import static java.nio.charset.StandardCharsets.UTF_8;
            import io.quorate.model.Acl;
            import io.quorate.runtime.Server;
            import io.quorate.runtime.configuration.*;
            import io.quorate.spring.Leadership;
            import io.quorate.test.*;
            import java.nio.file.*;
            import java.time.*;
            import java.util.*;
            import org.junit.jupiter.api.Test;
            import org.springframework.context.event.EventListener;
            """;

    private static final Pattern CONNECT_STRING = Pattern.compile("\"[\\w.-]+:\\d+(?:,[\\w.-]+:\\d+)*");
    private static final Pattern RELATIVE_FILE = Pattern.compile("(?<=Path\\.of\\()\"(?!/)|\"(?=conf/)");

    private enum Form {
        STATEMENTS("static void run(String servers_, String directory_) throws Exception { %s }"),
        TEST_CLASS("static %s"),
        /// Methods of a bean, which are only compiled.
        METHODS("interface Worker { void start(Lease lease); void stopAndWait(); } Worker worker; %s");

        private final String frame;

        Form(String frame) {
            this.frame = frame;
        }

        static Form of(Snippet snippet) {
            if (snippet.code().contains("\n@Test\n")) {
                return TEST_CLASS;
            }
            return snippet.code().startsWith("\n@") ? METHODS : STATEMENTS;
        }
    }

    @TempDir
    static Path classes;

    /// A translation has the same code, and is left out.
    private static List<Snippet> java() throws IOException {
        Set<String> seen = new HashSet<>();
        return Snippet.all().stream()
                .filter(snippet -> snippet.language().equals("java"))
                .filter(snippet -> seen.add(snippet.example() + snippet.code()))
                .toList();
    }

    static Stream<Snippet> programs() throws IOException {
        return java().stream().filter(snippet -> snippet.example() == null && Form.of(snippet) != Form.METHODS);
    }

    @BeforeAll
    static void compile() throws IOException {
        Set<Path> sources = new LinkedHashSet<>();
        for (Snippet snippet : java()) {
            Path example = snippet.example();
            sources.add(
                    example != null
                            ? example
                            : Files.writeString(classes.resolve(className(snippet) + ".java"), source(snippet)));
        }
        var arguments = new ArrayList<Object>(List.of("-cp", System.getProperty("java.class.path"), "-d", classes));
        arguments.addAll(sources);
        Javac.compile(arguments.toArray());
    }

    /// Tells the page and the line in javac's messages.
    private static String className(Snippet snippet) {
        return snippet.place().replaceAll("\\W", "_");
    }

    private static String source(Snippet snippet) {
        Form form = Form.of(snippet);
        String code = snippet.code();
        if (form == Form.STATEMENTS) {
            // A program must use only the servers and the files of its test.
            code = CONNECT_STRING.matcher(code).replaceAll("servers_ + \"");
            code = RELATIVE_FILE.matcher(code).replaceAll("directory_ + \"/");
        }
        // Both clients have a `CreateMode`. In a package, the examples' `Lock` does not hide the client's.
        String client = code.contains("new ZooKeeper(") ? "org.apache.zookeeper" : "io.quorate.client";
        return "package snippets;\nimport %s.*;\n%sclass %s {\n%s\n}\n"
                .formatted(client, IMPORTS, className(snippet), form.frame.formatted(code));
    }

    @Test
    void theSearchFindsThePagesAndEachForm() throws IOException {
        assertThat(programs())
                .extracting(snippet -> snippet.place().replaceFirst(":.*", ""))
                .contains("README.md", "docs/api.md", "docs/recipes.md", "docs/testing.md");
        assertThat(java().stream().filter(snippet -> snippet.example() == null).map(Form::of))
                .contains(Form.values());
    }

    @ParameterizedTest
    @MethodSource("programs")
    void aProgramRunsTwice(Snippet snippet) throws Exception {
        // With long sessions, no client gives up because the machine is busy.
        Zk zk = testbed.closing(Zk.builder()
                .servers(3)
                .set("minSessionTimeout", 60_000)
                .set("maxSessionTimeout", 60_000)
                .start());
        Path directory = testbed.directory();
        int port = Ports.reserve();
        testbed.closing(() -> Ports.release(port));
        Files.write(
                Files.createDirectories(directory.resolve("conf")).resolve("zoo.cfg"),
                List.of(
                        "dataDir=" + directory.resolve("data"),
                        "clientPortAddress=127.0.0.1",
                        "clientPort=" + port,
                        "admin.enableServer=false"));
        var loader =
                testbed.closing(new URLClassLoader(new URL[] {classes.toUri().toURL()}, Zk.class.getClassLoader()));
        Class<?> program = loader.loadClass("snippets." + className(snippet));

        for (int run = 0; run < 2; run++) {
            if (Form.of(snippet) == Form.TEST_CLASS) {
                runTests(program.getDeclaredClasses()[0], zk);
            } else {
                Method statements = program.getDeclaredMethod("run", String.class, String.class);
                statements.setAccessible(true);
                statements.invoke(null, zk.connectString(), directory.toString());
            }
        }
    }

    private static void runTests(Class<?> type, Zk zk) throws ReflectiveOperationException {
        Constructor<?> constructor = type.getDeclaredConstructor();
        constructor.setAccessible(true);
        for (Method method : type.getDeclaredMethods()) {
            if (method.isAnnotationPresent(Test.class)) {
                method.setAccessible(true);
                method.invoke(constructor.newInstance(), zk);
            }
        }
    }
}
