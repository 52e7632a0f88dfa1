package io.quorate.acceptance.operators;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Background;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.Programs;
import io.quorate.harness.Command;
import io.quorate.harness.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// ZooKeeper's main classes, started by name with `lib/*` on the class path, as harnesses, charts and runbooks do.
final class MainClassesTest extends OnTestbed {
    private static String ours() {
        return Archive.unpackedOnce().resolve("lib") + "/*";
    }

    private static Command java(String classPath, String... arguments) {
        var words = new ArrayList<>(List.of(Archive.JAVA));
        words.addAll(Flavor.JVM_FLAGS);
        words.addAll(List.of("-Dzookeeper.admin.enableServer=false", "-cp", classPath));
        words.addAll(List.of(arguments));
        return Command.of(words);
    }

    private Command.Outcome run(String classPath, String... arguments) {
        return java(classPath, arguments).in(testbed.directory()).run();
    }

    @Test
    @Tag("long")
    void kazoosHarnessStartsOurServers() {
        List<Integer> distances = List.of(0, 1, 2, 3, 10, 11, 12, 13, 20, 21, 22, 23);
        Command.Outcome outcome = Programs.inPython("kazoo_harness.py")
                .with("PATH", Path.of(Archive.JAVA).getParent() + ":" + System.getenv("PATH"))
                .with("JDK_JAVA_OPTIONS", String.join(" ", Flavor.JVM_FLAGS))
                .with("ZOOKEEPER_VERSION", "3.9.6")
                .with("ZOOKEEPER_CLASSPATH", ours())
                .with("ZOOKEEPER_PORT_OFFSET", Integer.toString(Ports.reserve(distances)))
                .with("TMPDIR", testbed.directory().toString())
                .in(testbed.directory())
                .run();
        assertThat(outcome.err()).contains("Ran 1 test").endsWith("OK\n");
    }

    @Test
    void digestsAreApaches() {
        String main = "org.apache.zookeeper.server.auth.DigestAuthenticationProvider";
        String[] arguments = {main, "super:secret", "with:colons:inside", "nobody"};
        assertThat(run(ours(), arguments))
                .isEqualTo(run(System.getProperty("java.class.path"), arguments))
                .satisfies(outcome -> assertThat(outcome.out()).startsWith("super:secret->super:"));
    }

    @Test
    void toolsFindWhatAServerKeeps() throws Exception {
        String port = Integer.toString(Ports.reserve());
        Path data = testbed.directory().resolve("data");
        Background server = testbed.start(
                        java(ours(), "org.apache.zookeeper.server.ZooKeeperServerMain", port, data.toString()))
                .awaitServing(Integer.parseInt(port));
        assertThat(run(ours(), "org.apache.zookeeper.client.FourLetterWordMain", "localhost", port, "srvr")
                        .out())
                .contains("Mode: standalone");
        String _ = run(ours(), "org.apache.zookeeper.ZooKeeperMain", "-server", "localhost:" + port, "create", "/kept")
                .succeeded();
        server.stop();
        String log = data.resolve("version-2/log.100000001").toString();
        assertThat(run(ours(), "org.apache.zookeeper.server.persistence.TxnLogToolkit", log)
                        .succeeded())
                .contains(" /kept,");
        String purge = "org.apache.zookeeper.server.PurgeTxnLog";
        assertThat(run(ours(), purge, data.toString(), data.toString(), "-n", "3")
                        .exitCode())
                .isZero();
        assertThat(run(ours(), purge, data.toString()).exitCode()).isEqualTo(1);
    }

    /// `jps` and `pgrep -f QuorumPeerMain` look at the same words.
    @Test
    void theScriptsStartServersByZooKeepersName() {
        Path config = testbed.directory().resolve("zoo.cfg");
        assertThat(testbed.script("zkServer.sh", "print-cmd", config).run().succeeded())
                .contains(" org.apache.zookeeper.server.quorum.QuorumPeerMain " + config + " ");
    }
}
