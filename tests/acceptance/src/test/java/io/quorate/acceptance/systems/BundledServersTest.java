package io.quorate.acceptance.systems;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import io.quorate.harness.FourLetterWord;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Follows the steps of docs/systems.md from the ZooKeeper servers that come with Kafka, HBase and Solr.
@Tag("long")
@EnabledOnOs(OS.LINUX)
final class BundledServersTest extends OnTestbed {
    private static final Pattern BLOCK = Pattern.compile("(?m)(^ {4}\\S.*\n)+");

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void fromKafka(int servers) throws Exception {
        Path kafka = kafkaHome();
        List<Integer> ports = Stream.generate(Ports::reserve).limit(servers).toList();
        List<String> files = writeProperties(ports);
        for (String file : files) {
            type(kafka + "/bin/zookeeper-server-start.sh -daemon " + file);
        }
        var system = new RunningSystem(
                testbed,
                RealSystem.KAFKA,
                ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")));
        String migrate = blocksBelow("From the ZooKeeper that comes with Kafka")
                        .getFirst()
                        .replace("/opt/kafka/config/zookeeper.properties", String.join(" ", files))
                        .replace("/opt/kafka", kafka.toString())
                + " --yes";

        type(migrate);
        ports.forEach(port -> awaitVersion(port, "quorate"));
        system.verify();

        type(migrate + " --back");
        ports.forEach(port -> awaitVersion(port, "3.8.4"));
        system.verify();
        assertThat(system.exits()).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "HBASE, From the server that HBase manages, zookeeper",
        "SOLR, From the server inside Solr, node-0/zoo_data"
    })
    void fromAnEmbeddedServer(RealSystem real, String heading, String data) throws Exception {
        int port = Ports.reserve();
        var system = new RunningSystem(testbed, real, "127.0.0.1:" + port, "-Ddriver.embedded=true");
        List<String> blocks = blocksBelow(heading);
        Files.writeString(
                testbed.directory().resolve("zoo.cfg"),
                blocks.getFirst()
                        .replaceAll(
                                "(?<=dataDir=).*",
                                testbed.directory().resolve(data).toString())
                        .replaceAll(
                                "(?<=clientPort=).*",
                                port + "\nclientPortAddress=127.0.0.1\nadmin.enableServer=false"));

        system.stopEmbeddedServer();
        type(blocks.get(1));

        awaitVersion(port, "quorate");
        system.verify();
        assertThat(system.exits()).isZero();
    }

    /// Kafka's file has no `tickTime`, and allows no four-letter word but `srvr`.
    private List<String> writeProperties(List<Integer> ports) throws IOException {
        var shared = new StringBuilder("maxClientCnxns=0\nadmin.enableServer=false\nclientPortAddress=127.0.0.1\n");
        if (ports.size() > 1) {
            shared.append("initLimit=5\nsyncLimit=2\n");
            for (int id = 1; id <= ports.size(); id++) {
                shared.append("server.%d=127.0.0.1:%d:%d\n".formatted(id, Ports.reserve(), Ports.reserve()));
            }
        }
        List<String> files = new ArrayList<>();
        for (int id = 1; id <= ports.size(); id++) {
            Path data = Files.createDirectories(testbed.directory().resolve("data-" + id));
            if (ports.size() > 1) {
                Files.writeString(data.resolve("myid"), id + "\n");
            }
            files.add(Files.writeString(
                            testbed.directory().resolve("zookeeper-" + id + ".properties"),
                            shared + "dataDir=" + data + "\nclientPort=" + ports.get(id - 1) + "\n")
                    .toString());
        }
        return files;
    }

    /// Kafka's scripts are not in its jars, so these stand in for them. `-Dkafka.home` names a real installation.
    private Path kafkaHome() throws IOException {
        Path home = testbed.directory().resolve("kafka");
        Path bin = Files.createDirectories(home.resolve("bin"));
        Map<String, String> scripts = Map.of(
                "kafka-run-class.sh",
                        "exec \"$JAVA_HOME/bin/java\" $KAFKA_JVM_PERFORMANCE_OPTS -Xmx512m -cp '"
                                + RealSystem.KAFKA.classPath() + "' \"$@\"",
                "zookeeper-server-start.sh",
                        bin
                                + "/kafka-run-class.sh org.apache.zookeeper.server.quorum.QuorumPeerMain \"$2\" >>\"$2.log\" 2>&1 &");
        for (var script : scripts.entrySet()) {
            Path file = Files.writeString(bin.resolve(script.getKey()), "#!/bin/sh\n" + script.getValue() + "\n");
            assertThat(file.toFile().setExecutable(true)).isTrue();
        }
        return Path.of(System.getProperty("kafka.home", home.toString()));
    }

    private void type(String line) {
        Path here = testbed.directory();
        String _ = Flavor.withTestJvmFlags(Command.of(
                        "bash",
                        "-c",
                        line.replaceAll("^bin/", Archive.unpackedOnce().toAbsolutePath() + "/bin/")))
                .with("KAFKA_JVM_PERFORMANCE_OPTS", String.join(" ", Flavor.JVM_FLAGS))
                .with("KAFKA_JMX_OPTS", " ")
                .with("JMXDISABLE", "true")
                .with("ZOOCFGDIR", here.toString())
                .with("ZOO_LOG_DIR", here.resolve("logs").toString())
                .in(here)
                .run()
                .succeeded();
    }

    /// The scripts start the servers in the background, each with a file of this test as its argument.
    @AfterEach
    void killServers() {
        Command.Outcome _ = Command.of("pkill", "-KILL", "-f", "QuorumPeerMain " + testbed.directory() + "/")
                .in(testbed.directory())
                .run();
    }

    private static void awaitVersion(int port, String version) {
        Eventually.passes(
                version + " serves",
                () -> assertThat(FourLetterWord.ask(port, "srvr")).contains(version, "Mode: "));
    }

    private static List<String> blocksBelow(String heading) throws IOException {
        String page = Files.readString(Archive.CHECKOUT.resolve("docs/systems.md"));
        return BLOCK.matcher(page.substring(page.indexOf("### " + heading)))
                .results()
                .map(block -> block.group().indent(-4).strip())
                .toList();
    }
}
