package io.quorate.test.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// An application with the jars of the client and the test kit, compiled and run on older Javas.
@Timeout(180)
final class OlderJavaTest {
    private static final Path JDK = Path.of(System.getProperty("java.home"));
    private static final Path CHECKOUT = Path.of("../..").toAbsolutePath();
    private static final String JARS = String.join(
            File.pathSeparator,
            jar("core", "core"),
            jar("sasl", "sasl"),
            jar("client", "client"),
            jar("testkit/api", "test"),
            jar("testkit/server", "test-server"));

    private final Path folder;

    OlderJavaTest(@TempDir Path folder) {
        this.folder = folder;
    }

    /// Without a Java 11, this Java runs the same classes, except in the long check.
    @Test
    void theClassesForJava11Work() throws Exception {
        Optional<Path> home = Programs.installedJava(11);
        assumeTrue(home.isPresent() || !Boolean.getBoolean("tests.long"), () -> "No Java 11 in " + JDK.getParent());
        assertThat(runApplication(home.orElse(JDK), 11)).contains("Stat extends Object");
    }

    @ParameterizedTest
    @CsvSource({"17, 17, Record", "17, 11, Object", "21, 21, Record"})
    @Tag("long")
    void laterJavasWorkToo(int java, int release, String superclass) throws Exception {
        Optional<Path> home = Programs.installedJava(java);
        assumeTrue(home.isPresent(), () -> "No Java " + java + " in " + JDK.getParent());
        assertThat(runApplication(home.get(), release)).contains("Stat extends " + superclass);
    }

    /// As in a shaded jar, whose manifest usually lacks `Multi-Release`.
    @Test
    void theRootOfTheJarHasTheRecords() throws Exception {
        try (var core = new ZipFile(jar("core", "core"));
                InputStream in = core.getInputStream(core.getEntry("io/quorate/model/Stat.class"))) {
            var stat = ClassFile.of().parse(in.readAllBytes());
            assertThat(stat.majorVersion()).isEqualTo(ClassFile.JAVA_17_VERSION);
            assertThat(stat.superclass().orElseThrow().asInternalName()).isEqualTo("java/lang/Record");
        }
    }

    private String runApplication(Path home, int release) throws Exception {
        var sources = new ArrayList<>(List.of(
                "-cp",
                JARS,
                Path.of("src/test/resources/Application.java").toAbsolutePath().toString()));
        try (Stream<Path> examples = Files.list(CHECKOUT.resolve("examples/client/src/main/java"))) {
            examples.map(Path::toString).forEach(sources::add);
        }
        run(
                Files.exists(home.resolve("bin/javac")) ? home : JDK,
                "javac -J-XX:TieredStopAtLevel=1 -d . --release " + release,
                sources);
        run(
                home,
                "keytool -J-XX:TieredStopAtLevel=1 -genkeypair -keyalg EC -keystore keys.p12 -storepass secret",
                List.of("-dname", "CN=test", "-ext", "san=ip:127.0.0.1"));
        Files.writeString(
                folder.resolve("jaas.conf"),
                "Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_bob=secret; };");
        String output = run(
                home,
                "java -XX:TieredStopAtLevel=1 -Djdk.util.jar.version=" + release,
                List.of(
                        "-Djavax.net.ssl.trustStore=keys.p12",
                        "-Djavax.net.ssl.trustStorePassword=secret",
                        "-Djava.security.auth.login.config=jaas.conf",
                        "-cp",
                        JARS + File.pathSeparator + ".",
                        "example.Application"));
        assertThat(output)
                .contains(
                        "Identity[scheme=sasl, id=bob]",
                        "equal: true false",
                        "same hash: true",
                        "Check[path=/a, version=1]",
                        "instance: one",
                        "leader: me",
                        "turns: xxxxxxxx",
                        "view: 8");
        return output;
    }

    private String run(Path home, String words, List<String> arguments) throws Exception {
        var command = new ArrayList<>(List.of(words.split(" ", -1)));
        command.set(0, home + "/bin/" + command.getFirst());
        command.addAll(arguments);
        var program = new ProcessBuilder(command);
        if (!home.equals(JDK)) {
            program.environment().put("QUORATE_TEST_JAVA", JDK.toString());
        }
        return Programs.run(folder, program);
    }

    private static String jar(String module, String name) {
        return "%s/%s/target/quorate-%s-%s.jar"
                .formatted(CHECKOUT, module, name, System.getProperty("examples.version"));
    }
}
