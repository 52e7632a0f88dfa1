package io.quorate.doctor;

import static io.quorate.doctor.ServerFiles.like;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.doctor.findings.Findings;
import io.quorate.installation.ConfiguredServer;
import io.quorate.probe.Probe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What configurations say wrong, each alone and beside one another.
final class ConfigurationFindingsTest {
    private static final String THREE = """
            server.1=zk1:2888:3888
            server.2=zk2:2888:3888
            server.3=zk3:2888:3888
            """;
    private static final String USUAL = """
            tickTime=2000
            initLimit=10
            syncLimit=5
            clientPort=0
            autopurge.purgeInterval=1
            """;

    @TempDir
    Path temporary = Path.of("");

    private Path write(String name, String text, String myid) throws IOException {
        Path directory = Files.createDirectories(temporary.resolve(name));
        Path data = Files.createDirectories(directory.resolve("data"));
        if (!myid.isEmpty()) {
            Files.writeString(data.resolve("myid"), myid);
        }
        return Files.writeString(directory.resolve("zoo.cfg"), text + "dataDir=" + data + "\n");
    }

    private static List<String> run(Path... files) throws IOException, InterruptedException {
        ConfiguredServer[] configurations = new ConfiguredServer[files.length];
        for (int i = 0; i < files.length; i++) {
            configurations[i] = ConfiguredServer.read(files[i], null, null);
        }
        return ServerFiles.sentences(ServerFiles.run(configurations)).stream()
                .filter(line -> !line.contains("This machine has"))
                .toList();
    }

    private List<String> found(String more) throws IOException, InterruptedException {
        return run(write("a", USUAL + THREE + more, "1"));
    }

    @Test
    void saslIsCheckedWithTheJaasFileOfTheServer() throws Exception {
        String sasl = "quorum.auth.enableSasl=true\n";
        assertThat(found(sasl)).satisfiesExactly(like("*JAAS configuration, which was not checked*"));

        Path jaas = Files.writeString(temporary.resolve("jaas.conf"), "QuorumServer { DigestLoginModule required; };");
        Files.writeString(
                temporary.resolve("a/java.env"),
                "ZK_SERVER_HEAP=1000\nSERVER_JVMFLAGS=-Djava.security.auth.login.config=" + jaas);
        assertThat(found(sasl)).isEmpty();
        assertThat(found(sasl + "quorum.auth.learnerRequireSasl=true\n"))
                .satisfiesExactly(like("*would not start*QuorumLearner*"));
    }

    @Test
    void aUsualConfigurationHasNothingWrong() throws Exception {
        assertThat(found("")).isEmpty();
    }

    @Test
    void aServersOwnSentenceIsRepeated() throws Exception {
        assertThat(run(write("a", USUAL.replace("syncLimit=5", "") + THREE, "1")))
                .contains("ERROR zoo.cfg: A server would not start: syncLimit is not set.");
    }

    @Test
    void riskySettingsAreWarnings() throws Exception {
        assertThat(found("""
                forceSync=no
                skipACL=yes
                snapshot.trust.empty=true
                maxClientCnxns=0
                snapCount=10
                """))
                .anySatisfy(like("WARNING zoo.cfg: forceSync=no: *"))
                .anySatisfy(like("WARNING zoo.cfg: skipACL=yes: *"))
                .anySatisfy(like("WARNING zoo.cfg: snapshot.trust.empty=true: *"))
                .anySatisfy(like("WARNING zoo.cfg: maxClientCnxns=0: *"))
                .anySatisfy(like("WARNING zoo.cfg: snapCount=10: *"))
                .hasSize(5);
    }

    /// The doctor reads files as the server does, and repeats what that says of them.
    @Test
    void numbersInAnotherUnitAndValuesThatDoNotCountAreWarnings() throws Exception {
        assertThat(found("minSessionTimeout=2\nsnapCount=50000 # as before\nzookeeper.skipACL=yes\n"))
                .hasSize(3)
                .anySatisfy(like("WARNING zoo.cfg: minSessionTimeout=2 is in milliseconds*"))
                .anySatisfy(like("*snapCount=50000 # as before is read as 50000*"))
                .anySatisfy(like("*remove the prefix and write skipACL*"));
    }

    @Test
    void everyClientCouldRemoveServers() throws Exception {
        assertThat(found("reconfigEnabled=true\nskipACL=yes\n"))
                .contains("ERROR zoo.cfg: reconfigEnabled=true with skipACL=yes: every client may remove servers from"
                        + " the ensemble.");
    }

    @Test
    void theFilesOfAReconfigurationAreReadInReconfigDirectory() throws Exception {
        Path written = Files.createDirectory(temporary.resolve("written"));
        String settings = "reconfigEnabled=true\nreconfigDirectory=" + written + "\n";
        assertThat(found(settings)).isEmpty();

        Path dynamic = written.resolve("zoo.cfg.dynamic.100000002");
        Files.writeString(dynamic, THREE + "server.4=zk4:2888:3888\n");
        Files.writeString(written.resolve("zoo.cfg"), "dynamicConfigFile=" + dynamic + "\n");
        Files.writeString(written.resolve("zoo.cfg.dynamic.next"), THREE);
        assertThat(found(settings))
                .anySatisfy(like("*The list names 4 voters*"))
                .anySatisfy(like("*A change of the ensemble was proposed*"));
    }

    @Test
    void timesThatAreTooShortAreWarnings() throws Exception {
        assertThat(run(write("a", USUAL.replace("2000", "100") + THREE, "1")))
                .hasSize(3)
                .anySatisfy(like("*tickTime=100*"))
                .anySatisfy(like("*syncLimit is 500 ms*"))
                .anySatisfy(like("*initLimit is 1000 ms*"));
    }

    @Test
    void anEvenNumberOfVotersIsAWarning() throws Exception {
        assertThat(found("server.4=zk4:2888:3888\n"))
                .containsExactly(
                        "WARNING zoo.cfg: The list names 4 voters, which survive no more failures than 3 would:"
                                + " 1.");
    }

    @Test
    void twoVotersAreAWarningUnlessAnOracleHelpsThem() throws Exception {
        String two = USUAL + "server.1=zk1:2888:3888\nserver.2=zk2:2888:3888\n";
        assertThat(run(write("a", two, "1"))).satisfiesExactly(like("WARNING zoo.cfg: The list names two*"));
        assertThat(run(write("b", two + "oraclePath=/run/mastership\n", "1")))
                .satisfiesExactly(like("note zoo.cfg: The list names two voters, and an oracle says*"));
    }

    @Test
    void aPortThatTwoWantIsAnError() throws Exception {
        assertThat(found("server.3=zk2:3888:4888\n").getLast())
                .isEqualTo("ERROR zoo.cfg: zk2:3888 is both server.2's election port and server.3's quorum port: only"
                        + " one of them can have it.");
    }

    @Test
    void anAddressThatOthersCannotReachIsAnError() throws Exception {
        assertThat(run(write("a", USUAL + THREE.replace("zk1", "localhost"), "1")))
                .satisfiesExactly(like("ERROR zoo.cfg: Some servers have an address of this machine only"
                        + " (server.1=localhost:2888:3888)*"));
    }

    @Test
    void myidIsMissingOrNoNumberOrNotInTheList() throws Exception {
        assertThat(run(write("a", USUAL + THREE, "")))
                .contains("ERROR myid: There is no such file, so this server does not know which one it is.");
        assertThat(run(write("b", USUAL + THREE, "one"))).contains("ERROR myid: It says 'one', which is not a number.");
        assertThat(run(write("c", USUAL + THREE, "7")))
                .anySatisfy(like("ERROR myid: It says 7, but *zoo.cfg names only 1, 2, 3."));
    }

    @Test
    void myidIsWrittenIfTheOperatorSaysWhichServerThisIs() throws Exception {
        Path file = write("a", USUAL + THREE, "");
        var configurations = List.of(ConfiguredServer.read(file, null, null));
        Findings findings = Doctor.examine(configurations, OptionalLong.of(2), List.of(), Probe.PLAIN)
                .findings();
        ServerFiles.repair(findings);
        assertThat(file.resolveSibling("data").resolve("myid")).hasContent("2");
        assertThat(run(file)).isEmpty();
    }

    @Test
    void twoDirectoriesWithOneIdAreAnError() throws Exception {
        assertThat(run(write("a", USUAL + THREE, "1"), write("b", USUAL + THREE, "1")))
                .satisfiesExactly(like("ERROR myid: It says 1, and so does *"));
    }

    @Test
    void listsThatDifferAreAnError() throws Exception {
        Path a = write("a", USUAL + THREE, "1");
        Path b = write("b", USUAL + THREE.replace("zk3", "zk4"), "2");
        assertThat(run(a, b))
                .satisfiesExactly(like("ERROR zoo.cfg: Its list of servers differs from that in"
                        + " *server.3=zk4:2888:3888 is server.3=zk3:2888:3888 there*"));
    }

    @Test
    void settingsThatDifferAreAWarning() throws Exception {
        Path a = write("a", USUAL + THREE, "1");
        Path b = write("b", USUAL.replace("2000", "3000") + THREE, "2");
        assertThat(run(a, b)).satisfiesExactly(like("WARNING zoo.cfg: tickTime is 3000 here and 2000 in *"));
        assertThat(run(a, write("c", USUAL + THREE + "\nleaderTimeoutMillis=0\n", "3")))
                .anySatisfy(like("*leaderTimeoutMillis is 0 here and not set in *"));
    }

    @Test
    void serversOfOneMachineMustNotShareADirectory() throws Exception {
        String local = THREE.replaceAll("zk(.):2888:3888", "127.0.0.1:288$1:388$1");
        Path a = write("a", USUAL + local, "1");
        Path b = Files.writeString(temporary.resolve("b.cfg"), Files.readString(a));
        assertThat(run(a, b)).anySatisfy(like("ERROR b.cfg: It names the same dataDir as *"));
    }

    @Test
    void optionsThatJavaNoLongerHasAreNamed() throws Exception {
        Path file = write("a", USUAL + THREE, "1");
        Files.writeString(file.resolveSibling("java.env"), """
                export SERVER_JVMFLAGS="-Xmx512m -XX:+UseConcMarkSweepGC -XX:+PrintGCDateStamps \\
                  -XX:MaxGCPauseMillis=50 $SERVER_JVMFLAGS"
                """);
        assertThat(run(file))
                .hasSize(2)
                .anySatisfy(like("WARNING java.env: -XX:+UseConcMarkSweepGC is an option that Java *"))
                .anySatisfy(like("*-XX:+PrintGCDateStamps*"));
    }

    @Test
    void collectorsAndHeapsThatDoNotFitAreNamed() throws Exception {
        Path file = write("a", USUAL + THREE, "1");
        Path env = file.resolveSibling("java.env");
        Files.writeString(env, "SERVER_JVMFLAGS='-Xmx900m -XX:+UseSerialGC'\n");
        assertThat(run(file)).satisfiesExactly(like("WARNING java.env: SerialGC with a heap of 900 MB*"));
        Files.writeString(env, "SERVER_JVMFLAGS='-Xmx900m -XX:+UseSerialGC -XX:+UseG1GC'\n");
        assertThat(run(file)).anySatisfy(like("ERROR java.env: Two collectors are chosen*"));
        Files.writeString(env, "ZK_SERVER_HEAP=90%\n");
        assertThat(run(file))
                .satisfiesExactly(
                        like("WARNING java.env: The heap may grow to *which leaves little for the page cache*"));
        Files.writeString(env, "SERVER_JVMFLAGS=-Xmx90000g\n");
        assertThat(run(file))
                .satisfiesExactly(like("ERROR java.env: The heap may grow to 90000 GB, and this machine has *"));
    }

    @Test
    void aSystemPropertyInJavaEnvCountsAsASetting() throws Exception {
        Path file = write("a", USUAL + THREE, "1");
        Files.writeString(file.resolveSibling("java.env"), "SERVER_JVMFLAGS=\"-Xmx300m -Dzookeeper.forceSync=no\"\n");
        assertThat(run(file))
                .containsExactly("WARNING zoo.cfg: forceSync=no: acknowledged writes may be lost in a power failure.");
    }
}
