package io.quorate.acceptance.scripts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Command;
import io.quorate.harness.Ports;
import io.quorate.runtime.configuration.ConfigText;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The scripts read `zoo.cfg` as the server does, however it was saved. No JVM is started.
final class SavedConfigurationTest extends OnTestbed {
    private void save(String text, Charset charset) throws IOException {
        Files.writeString(testbed.directory().resolve("zoo.cfg"), text, charset);
    }

    private Command.Outcome run(String script, String argument) {
        return Command.of(Archive.unpackedOnce().resolve("bin").resolve(script).toString(), argument)
                .with("ZOOCFGDIR", testbed.directory().toString())
                .with("ZOO_LOG_DIR", testbed.directory().toString())
                .in(testbed.directory())
                .run();
    }

    static Stream<Arguments> forms() {
        return Stream.of(
                Arguments.of("tickTime=1\rdataDir=d\r", UTF_8, "d"),
                Arguments.of("dataDir d\ndataDirectory=e", UTF_8, "d"),
                Arguments.of("dataDir=\\\r\n    d\r\n# dataDir=e \\\r\n", UTF_8, "d"),
                Arguments.of("# comment \\\ndataDir=d\nother=\\\n  dataDir=e\n", UTF_8, "d"),
                Arguments.of("tickTime=1\n\ufeff\u00a0dataDir\u00a0=\u3000d\u200b\u00a0\n", UTF_8, "d"),
                Arguments.of("dataDir=\" d \" # data\n", UTF_8, "d"),
                Arguments.of("dataDir=a\\:b\\ c\\\\\n", UTF_8, "a:b c\\"),
                Arguments.of("dataDir=\\u00FC\\u6570\n", UTF_8, "\u00fc\u6570"),
                Arguments.of("dataDir=\u00fc\u6570\n", UTF_8, "\u00fc\u6570"),
                Arguments.of("dataDir=\u00fc\n", ISO_8859_1, "\u00fc"),
                Arguments.of("\ufeffdataDir=d\r\n", UTF_16LE, "d"));
    }

    /// `stop` names the file with the process id, which is in the data directory.
    @ParameterizedTest
    @MethodSource("forms")
    void theDataDirectoryIsFound(String text, Charset charset, String directory) throws IOException {
        save(text, charset);
        assertThat(run("zkServer.sh", "stop").succeeded())
                .contains("could not find file " + directory + "/zookeeper_server.pid");
    }

    @Test
    void theScriptsAndTheServerFindTheSameDirectoryInTheSample() throws Exception {
        Path home = Files.createDirectories(testbed.directory().resolve("an installation"))
                .toRealPath();
        Path config = Files.copy(
                Archive.unpackedOnce().resolve("conf/zoo_sample.cfg"),
                Files.createDirectory(home.resolve("conf")).resolve("zoo.cfg"));

        assertThat(ConfigText.read(config).entries()).containsEntry("dataDir", home + "/data");
        assertThat(run("zkServer-initialize.sh", "--configfile=an installation/conf/zoo.cfg")
                        .succeeded())
                .contains(home + "/data/myid");
        assertThat(home.resolve("data/initialize")).exists();
        assertThat(home.resolve("data/unfinished-initialize")).doesNotExist();
    }

    @Test
    void anInitializationThatFailsHalfwayLeavesItsMarker() throws IOException {
        Files.createDirectories(testbed.directory().resolve("d/version-2"));
        save("dataDir=d\ndataLogDir=zoo.cfg\n", UTF_8);
        assertThat(run("zkServer-initialize.sh", "--force").exitCode()).isEqualTo(1);
        assertThat(testbed.directory().resolve("d/unfinished-initialize")).exists();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16", "x-UTF-16LE-BOM", "UTF-16LE", "UTF-16BE"})
    void utf16IsNamedAsTheCause(String charset) throws IOException {
        save("dataDir=d\r\n", Charset.forName(charset));
        List<Command.Outcome> outcomes = List.of(
                run("zkServer.sh", "start"),
                run("zkServer.sh", "start-foreground"),
                run("zkServer.sh", "restart"),
                run("zkServer-initialize.sh", "--myid=1"));
        assertThat(outcomes).extracting(Command.Outcome::exitCode).containsExactly(1, 2, 1, 1);
        assertThat(outcomes).allSatisfy(outcome -> {
            assertThat(outcome.err())
                    .contains("zoo.cfg is saved as UTF-16, which the server cannot read: save it as UTF-8.");
            assertThat(outcome.out()).isEmpty();
        });
        assertThat(testbed.directory().resolve("d")).doesNotExist();
    }

    @Test
    void aKeyInAnotherCaseIsNamed() throws IOException {
        save("datadir=d\n", UTF_8);
        assertThat(run("zkServer.sh", "start").err()).contains("It has datadir, but keys are case-sensitive.");
    }

    /// Java escapes the colons when it writes a properties file. The port is that of no server.
    @Test
    void statusFindsThePortInAFileThatJavaHasWritten() throws IOException {
        int port = Ports.reserve();
        save("dataDir=.\nserver.12=a\\:1\\:2;127.0.0.1\\:" + port + "\n", UTF_8);
        Files.writeString(testbed.directory().resolve("myid"), "\ufeff12\r\n", UTF_16LE);
        assertThat(run("zkServer.sh", "status").out())
                .contains("Client port found: " + port + ". Client address: 127.0.0.1.");
    }

    /// A new server saves the ensemble's list, which lacks it until a `reconfig` adds it.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void statusFindsThePortOfAServerThatIsNotAMemberYet(boolean reconfigDirectory) throws IOException {
        Path here = testbed.directory();
        int port = Ports.reserve();
        String original = "dataDir=.\nserver.4=a:1:2:observer;127.0.0.1:" + port + "\n";
        String rewritten = "dataDir=.\ndynamicConfigFile=members\n";
        Files.writeString(here.resolve("myid"), "4");
        Files.writeString(here.resolve("members"), "server.1=b:1:2;3\n");
        if (reconfigDirectory) {
            save(original + "reconfigDirectory=other\n", UTF_8);
            Files.writeString(Files.createDirectory(here.resolve("other")).resolve("zoo.cfg"), rewritten);
        } else {
            save(rewritten, UTF_8);
            Files.writeString(here.resolve("zoo.cfg.bak"), original);
        }

        assertThat(run("zkServer.sh", "status").out()).contains("Client port found: " + port + ".");
    }
}
