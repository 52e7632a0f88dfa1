package io.quorate.acceptance.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Command;
import io.quorate.harness.Command.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `./quorate` in a checkout, with stand-ins for Maven and for Java, which prints its arguments.
final class CheckoutTest extends OnTestbed {
    private Path checkout(String name) throws IOException {
        Path root = Files.createDirectories(testbed.directory().resolve(name));
        String bin = "dist/src/main/bin/";
        Files.createDirectories(root.resolve(bin));
        for (String file : List.of("quorate", "dist/build.sh", bin + "java.sh", bin + "quorate", bin + "rehearse.sh")) {
            Files.copy(Archive.CHECKOUT.resolve(file), root.resolve(file));
        }
        Files.writeString(root.resolve("pom.xml"), "<project>\n  <version>0.1.0</version>\n</project>\n");
        Files.createDirectories(testbed.directory().resolve("java/bin"));
        script(testbed.directory().resolve("java/bin/mvn"), """
                [ "$2" != --version ] || exec echo "Apache Maven $(cat "${0%/*}/../../maven-version")"
                echo "$@" >maven-arguments
                mkdir -p dist/target/quorate-0.1.0/lib
                cp -Rp dist/src/main/bin dist/target/quorate-0.1.0
                echo "$RANDOM" >dist/target/quorate-0.1.0/lib/server.jar
                tar -czf dist/target/quorate-0.1.0.tar.gz -C dist/target quorate-0.1.0
                """);
        Files.writeString(testbed.directory().resolve("maven-version"), "3.10.0");
        Files.writeString(testbed.directory().resolve("java/release"), "JAVA_VERSION=\"25.0.1\"\n");
        script(testbed.directory().resolve("java/bin/javac"), "");
        script(testbed.directory().resolve("java/bin/java"), """
                for word in "$@"; do
                  case $word in -XX:AOTCacheOutput=*) touch quorate.aot shell.aot command.aot ;; esac
                done
                printf '%s\\n' "$@"
                """);
        return root;
    }

    private static void script(Path file, String text) throws IOException {
        Files.writeString(file, "#!/usr/bin/env bash\n" + text);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private Outcome quorate(Path root, String... arguments) {
        var command = new ArrayList<>(List.of(root.resolve("quorate").toString()));
        command.addAll(List.of(arguments));
        return Command.of(command)
                .with("JAVA_HOME", testbed.directory().resolve("java").toString())
                .with("PATH", testbed.directory().resolve("java/bin") + ":" + System.getenv("PATH"))
                .in(testbed.directory())
                .run();
    }

    @ParameterizedTest
    @ValueSource(strings = {"quorate-main", "a-b c-'d' [e] $f*", "-7"})
    void buildsInAFolderOfAnyName(String name) throws IOException {
        Path root = checkout(name);
        assertThat(quorate(root, "version").succeeded()).contains(root + "/target/launch/build-1/lib/server.jar\n");
        assertThat(quorate(root, "version").succeeded()).contains("build-1/lib/server.jar\n");
        assertThat(quorate(root, "dist").err())
                .endsWith("The distribution is " + root + "/dist/target/quorate-0.1.0.tar.gz.\n");
        assertThat(quorate(root, "version").succeeded()).contains("build-2/lib/server.jar\n");
    }

    @Test
    void installBuildsOnlyTheLibrariesAndNoTests() throws IOException {
        Path root = checkout("libraries");
        Outcome outcome = quorate(root, "install", "-Papi");

        assertThat(outcome.exitCode()).isZero();
        assertThat(outcome.err()).contains("io.quorate:quorate-client:0.1.0 and io.quorate:quorate-test:0.1.0");
        assertThat(root.resolve("maven-arguments"))
                .content()
                .endsWith("-pl client/spring,testkit/api -am -Dquick -Dmaven.test.skip=true -Papi install\n");
        assertThat(quorate(root, "install", "/opt").err()).contains("takes only options of Maven");
    }

    @ParameterizedTest
    @CsvSource({"3.8.7, true", "3.9.16, true", "3.10.3, false", "4.0.0, false"})
    void theWrapperReplacesAnOlderMaven(String version, boolean isReplaced) throws IOException {
        Path root = checkout("wrapper");
        script(root.resolve("mvnw"), "touch wrapper-has-run");
        Files.writeString(testbed.directory().resolve("maven-version"), version);

        assertThat(quorate(root, "install").exitCode()).isZero();
        assertThat(Files.exists(root.resolve("wrapper-has-run"))).isEqualTo(isReplaced);
        assertThat(Files.exists(root.resolve("maven-arguments"))).isNotEqualTo(isReplaced);
    }

    /// The shell's functions stand in for a machine without a JDK, and for its programs.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0    | apt-get      | E: Unable to locate package
            1000 | apt-get sudo | E: Unable to locate package
            1000 | apt-get      | Without root, unpack a JDK in ~/.jdks.
            1000 | micromamba   | micromamba cannot write to /nowhere/.jdks/
            """)
    void aFailedInstallationOfTheJdkSaysWhy(int user, String programs, String reason) {
        String script = """
                root=$0 && . "$root/dist/build.sh"
                find_java() { false; }
                id() { echo %d; }
                have() { [[ " %s " = *" $1 "* ]]; }
                sudo() { "$@"; }
                env() { [ "$1" != micromamba ] || "$@"; [ "$1" != DEBIAN_FRONTEND=noninteractive ] || "${@:2}"; false; }
                apt-get() { [ "$1" = update ] || echo "E: Unable to locate package" >&2; }
                micromamba() { echo "micromamba cannot write to $5" >&2; }
                need_jdk
                """.formatted(user, programs);
        Outcome outcome = Command.of("bash", "-c", script, Archive.CHECKOUT.toString())
                .with("CI", "true")
                .with("HOME", "/nowhere")
                .in(testbed.directory())
                .run();

        assertThat(outcome.exitCode()).isEqualTo(1);
        assertThat(outcome.err()).contains(reason, "Quorate needs a JDK 25");
    }

    /// Otherwise the next build would be copied into the leftover directory.
    @Test
    void whatAnInterruptedBuildHasLeftIsReplaced() throws IOException {
        Path root = checkout("interrupted");
        Files.createDirectories(root.resolve("target/launch/new"));
        Files.createDirectories(root.resolve("dist/target/quorate-0.0.9/lib"));
        String _ = quorate(root, "version").succeeded();
        assertThat(root.resolve("target/launch/build-1/quorate-0.1.0")).doesNotExist();
        assertThat(root.resolve("target/launch/build-1/lib/server.jar")).exists();
    }
}
