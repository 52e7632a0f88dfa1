package io.quorate.acceptance.systems;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Background;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.harness.Command;
import io.quorate.harness.Eventually;
import io.quorate.harness.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The files of `quorate init`, with the clients that real systems bring.
@Tag("long")
@EnabledOnOs(OS.LINUX)
final class GeneratedFilesTest extends OnTestbed {
    private static final List<String> HOSTS = List.of("127.0.0.1", "127.0.0.2", "127.0.0.3");

    private final int offset = Ports.reserve(Stream.of(2181, 2281, 2888, 3888, 7000, 8080)
                    .map(port -> port - 8080)
                    .toList())
            - 8080;
    private final Map<String, Background> servers = new HashMap<>();
    private boolean secure;

    @Test
    void kafkaWorksWithItsPropertiesWhileServersFail() throws Exception {
        String _ = init(List.of("--secure"));
        Files.copy(
                generated("clients/app/kafka.properties"), testbed.directory().resolve("kafka.properties"));
        var kafka = new RunningSystem(testbed, RealSystem.KAFKA, connectString());

        String killed = leader();
        process(killed).destroyForcibly().waitFor();
        kafka.verify();
        start(killed);
        awaitServing();

        long frozen = process(leader()).pid();
        Command.signal("STOP", frozen);
        try {
            kafka.verify();
        } finally {
            Command.signal("CONT", frozen);
        }

        for (String host : HOSTS) {
            awaitServing();
            Objects.requireNonNull(servers.get(host)).close();
            start(host);
        }
        awaitServing();
        kafka.verify();
        assertThat(kafka.exits()).isZero();
        assertThat(asOperator("shell", "getAcl", "/app/brokers")).contains("CN=app");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "--secure", "--secure --unlisted-client-ports"})
    void oldCuratorKeepsItsChroot(String options) throws Exception {
        String _ = init(options.isEmpty() ? List.of() : List.of(options.split(" ", -1)));
        List<String> arguments = new ArrayList<>();
        if (secure) {
            Files.readAllLines(generated("clients/app/client.properties")).stream()
                    .filter(line -> !line.startsWith("#"))
                    .forEach(line -> arguments.add("-D" + line));
        }
        arguments.addAll(List.of("io.quorate.systems.HBaseCurator", connectString()));

        assertThat(RealSystem.HBASE
                        .java(arguments)
                        .in(testbed.directory())
                        .run()
                        .succeeded()
                        .lines())
                .containsExactly("chroot kept", "untracked kept", "namespace kept");
    }

    /// Also starts the servers, and creates `/app`.
    private String init(List<String> options) throws IOException {
        secure = options.contains("--secure");
        String output =
                testbed.quorate("init", "--port-offset", offset, options, HOSTS).succeeded();
        for (String host : HOSTS) {
            start(host);
        }
        awaitServing();
        String _ = asOperator("shell", "create", "/app", "", secure ? "x509:CN=app:cdrwa" : "world:anyone:cdrwa");
        return output;
    }

    private void start(String host) throws IOException {
        servers.put(host, testbed.start(zkServer(host, "start-foreground")));
    }

    private Process process(String host) {
        return Objects.requireNonNull(servers.get(host)).process();
    }

    private Command zkServer(String host, String action) {
        return testbed.script("zkServer.sh", action)
                .with("ZOOCFGDIR", generated("hosts/" + host + "/conf").toString());
    }

    private String leader() {
        return HOSTS.stream()
                .filter(host -> zkServer(host, "status").run().out().contains("Mode: leader"))
                .findFirst()
                .orElseThrow();
    }

    private void awaitServing() {
        Eventually.holds(
                "all servers serve",
                () -> asOperator("status", "--all").toLowerCase(Locale.ROOT).contains("lead"));
    }

    private String asOperator(Object... arguments) {
        Command command = testbed.script("quorate", arguments).with("QUORATE_SERVER", connectString());
        if (secure) {
            command = command.with(
                    "QUORATE_CLIENT_CONFIGURATION",
                    generated("operator/client.properties").toString());
        }
        return command.run().succeeded();
    }

    private String connectString() {
        return HOSTS.stream()
                .map(host -> host + ":" + ((secure ? 2281 : 2181) + offset))
                .collect(Collectors.joining(","));
    }

    private Path generated(String name) {
        return testbed.directory().resolve("ensemble").resolve(name);
    }
}
