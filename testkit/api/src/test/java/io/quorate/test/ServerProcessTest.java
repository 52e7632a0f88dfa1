package io.quorate.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.test.curator.TestingCluster;
import io.quorate.test.curator.TestingServer;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.security.auth.login.Configuration;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Watcher.Event.KeeperState;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Before Java 21, one child process runs all ensembles. These tests force that by naming their own Java.
@Timeout(300)
@Isolated
final class ServerProcessTest {
    private static final String JAAS_FILE = "java.security.auth.login.config";

    @BeforeAll
    static void useAChildProcess() {
        System.setProperty(ServerJava.PROPERTY, System.getProperty("java.home"));
    }

    @AfterEach
    void thereIsOneProcessAtMost() {
        assertThat(ProcessHandle.current().children()).hasSizeLessThanOrEqualTo(1);
    }

    @AfterAll
    static void endTheProcess() throws InterruptedException {
        System.clearProperty(ServerJava.PROPERTY);
        ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().startsWith(ServerProcess.THREAD_PREFIX)) {
                thread.join();
            }
        }
    }

    private static ProcessHandle process() {
        List<ProcessHandle> children = ProcessHandle.current().children().toList();
        assertThat(children).hasSize(1);
        return children.getFirst();
    }

    private static String conf(Zk zk) throws IOException {
        return StockClient.fourLetterWord(zk.connectString(1), "conf");
    }

    private static Zk startWith(Map<String, String> properties, ZkBuilder builder) {
        properties.forEach(System::setProperty);
        try {
            return builder.start();
        } finally {
            properties.keySet().forEach(System::clearProperty);
        }
    }

    @Test
    void behavesLikeInProcessServers() throws Exception {
        try (Zk zk = Zk.start(3);
                var client = new StockClient(zk.connectString(2))) {
            assertThat(zk.serverOf(client.session())).isEqualTo(2);
            zk.expire(client.session());
            client.awaitState(KeeperState.Expired);
            assertThatThrownBy(() -> zk.kill(4))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("there is no server 4; expected 1 to 3");
            assertThatThrownBy(zk::secureConnectString).isInstanceOf(IllegalStateException.class);
        }
        assertThatThrownBy(Zk.builder().set("tickTime", "\"$1\\ +%ä\n.")::start).hasMessageContaining("\"$1\\ +%ä");
    }

    @Test
    void anInterruptedTestClosesItsEnsemble() {
        LifecycleTest.closeWhileInterrupted(Zk.start(3));
    }

    @Test
    void stoppedServersAndClustersShareTheProcess() throws Exception {
        try (var first = new TestingServer();
                var cluster = new TestingCluster(3)) {
            ProcessHandle process = process();
            cluster.start();
            cluster.stop();
            try (var client = new StockClient(first.getConnectString())) {
                client.create("/kept", CreateMode.PERSISTENT);
            }
            first.stop();
            try (var second = new TestingServer(first.getPort(), first.getTempDirectory());
                    var client = new StockClient(second.getConnectString())) {
                assertThat(client.exists("/kept")).isTrue();
                assertThat(process()).isEqualTo(process);
            }
        }
    }

    @Test
    void parallelEnsemblesGiveBackTheirSockets() throws Exception {
        assumeTrue(Files.isDirectory(Path.of("/proc/self/fd")));
        LifecycleTest.runInParallel(2);
        long sockets = openSockets();
        LifecycleTest.runInParallel(16);
        assertThat(openSockets()).isLessThanOrEqualTo(sockets);
    }

    /// Includes selectors, which an ensemble's thread closes last.
    private static long openSockets() throws IOException {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/" + process().pid() + "/fd"))) {
            return descriptors
                    .filter(file -> Files.exists(file) && !Files.isRegularFile(file))
                    .count();
        }
    }

    @Test
    void anotherClassLoaderUsesTheSameProcess() throws Exception {
        Zk.start().close();
        var urls = new ArrayList<URL>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            urls.add(Path.of(entry).toUri().toURL());
        }
        try (var loader = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
                var zk = (AutoCloseable)
                        loader.loadClass(Zk.class.getName()).getMethod("start").invoke(null)) {
            assertThat(zk).isNotInstanceOf(Zk.class);
            assertThat(ProcessHandle.current().children()).hasSize(1);
        }
    }

    @Test
    void eachEnsembleHasTheSystemPropertiesOfItsStart() throws Exception {
        try (Zk strict = startWith(Map.of("zookeeper.4lw.commands.whitelist", "ruok"), Zk.builder());
                Zk usual = Zk.start()) {
            strict.restart();
            usual.restart();

            assertThat(conf(strict)).contains("not in the whitelist");
            assertThat(conf(usual)).contains("tickTime=");
        }
    }

    @Test
    void eachEnsembleKeepsTheJaasFileOfItsStart(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("jaas.conf");
        try (Zk ofAnn = startWithUser("ann", file);
                Zk ofBob = startWithUser("bob", file);
                Zk plain = Zk.start()) {
            List.of(ofAnn, ofBob, plain).forEach(Zk::restart);
            System.setProperty(JAAS_FILE, file.toString());
            Configuration.setConfiguration(null);
            try (var ann = StockClient.logIn(ofAnn, "ann");
                    var bob = StockClient.logIn(ofBob, "bob");
                    var stranger = StockClient.logIn(ofAnn, "bob")) {
                assertThat(ann.identity().getId()).isEqualTo("ann");
                assertThat(bob.identity().getId()).isEqualTo("bob");
                stranger.awaitState(KeeperState.AuthFailed);
            }
        } finally {
            System.clearProperty(JAAS_FILE);
            Configuration.setConfiguration(null);
        }
        Files.writeString(file, "Server {");
        assertThatThrownBy(() -> startWith(Map.of(JAAS_FILE, file.toString()), Zk.builder()))
                .hasMessageContaining(file + " cannot be read");
    }

    private static Zk startWithUser(String user, Path file) throws IOException {
        Files.writeString(file, """
                Server { %1$s required user_%2$s="secret"; };
                ann { %1$s required username="ann" password="secret"; };
                bob { %1$s required username="bob" password="secret"; };
                """.formatted("org.apache.zookeeper.server.auth.DigestLoginModule", user));
        return startWith(Map.of(JAAS_FILE, file.toString()), Zk.builder());
    }

    @Test
    void keyStoresInSystemPropertiesApplyToOneEnsemble(@TempDir Path folder) throws Exception {
        var properties = new HashMap<String, String>();
        Map<String, String> tls = TestKeys.settings(folder);
        tls.forEach((key, value) -> properties.put("zookeeper." + key, value));
        ZkBuilder builder = Zk.builder().set("secureClientPort", 0);
        try (Zk zk = startWith(properties, builder)) {
            assertThatThrownBy(builder::start).hasMessageContaining("ssl.keyStore.location");
            zk.restart();
            try (var client = StockClient.overTls(zk.secureConnectString(), tls)) {
                assertThat(client.identity().getId()).isEqualTo("CN=test");
            }
        }
    }

    @Test
    void theNextStartReplacesAProcessThatHasDied() {
        try (Zk lost = Zk.start()) {
            ProcessHandle first = process();
            first.destroyForcibly();

            try (Zk next = Zk.start()) {
                assertThat(next.leader()).isEqualTo(1);
                assertThat(process()).isNotEqualTo(first);
            }
            assertThatThrownBy(lost::leader).hasMessageContaining("the server process has exited with code");
        }
    }

    @Test
    void logsToTheTestsStandardErrorAndEndsWhenTheTestIsKilled() throws Exception {
        Process test = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:-UsePerfData",
                        "-D" + ServerJava.PROPERTY + "=" + System.getProperty("java.home"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        ForgetfulProgram.class.getName())
                .redirectErrorStream(true)
                .start();
        try (BufferedReader output = test.inputReader(StandardCharsets.UTF_8)) {
            List<String> lines =
                    output.lines().takeWhile(line -> !line.equals("started")).toList();
            assertThat(lines).anyMatch(line -> line.contains("tickTme"));
            ProcessHandle servers = test.children().findFirst().orElseThrow();

            test.toHandle().destroyForcibly();

            while (isRunning(servers)) {
                Thread.sleep(10);
            }
        } finally {
            test.destroyForcibly().waitFor();
        }
    }

    /// In a container without an init process, an orphan stays a zombie, which has no command.
    private static boolean isRunning(ProcessHandle process) {
        return process.isAlive() && process.info().command().isPresent();
    }

    /// Starts an ensemble with a misspelled key, and never closes it.
    static final class ForgetfulProgram {
        private ForgetfulProgram() {}

        static void main() throws IOException {
            Zk.builder().set("tickTme", 500).start();
            System.out.println("started");
            int _ = System.in.read();
        }
    }
}
