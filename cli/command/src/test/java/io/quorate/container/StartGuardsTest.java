package io.quorate.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.runtime.disk.ParkingTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Where the txn log goes, and which starts are refused.
final class StartGuardsTest {
    private FakeContainer container;

    @BeforeEach
    void create(@TempDir Path root) throws IOException {
        container = new FakeContainer(root);
    }

    @Test
    void existingLogIsFoundAlsoInAnAnonymousVolume() throws Exception {
        container.volumes("/data").data("/data", "snapshot.0").data("/datalog", "log.1");

        assertThat(container.start("any")).containsEntry("dataLogDir", "/datalog");
        assertThat(container.messages()).contains("The txn log in /datalog is lost with this container");
    }

    @Test
    void logBesideTheSnapshotsStaysThere() throws Exception {
        container.volumes("/data", "/datalog").data("/data", "snapshot.0", "log.1");

        assertThat(container.start("official")).doesNotContainKey("dataLogDir");
    }

    @Test
    void newLogIsNotPutIntoAnAnonymousVolume() throws Exception {
        assertThat(container.volumes("/data").start("official")).doesNotContainKey("dataLogDir");

        // The server has run, but has had no txn.
        container.data("/data", "snapshot.0", "quorate.lock");
        assertThat(container.start("official")).doesNotContainKey("dataLogDir");
    }

    @Test
    void oneVolumeMayBeMountedAtBothPaths() throws Exception {
        container.data("/data", "snapshot.0", "log.1");
        Files.delete(container.file("/datalog"));
        Files.createSymbolicLink(container.file("/datalog"), container.file("/data"));

        assertThat(container.start("official")).doesNotContainKey("dataLogDir");
    }

    @ParameterizedTest
    @CsvSource({"any, /data, /datalog", "confluent, /var/lib/zookeeper/data, /var/lib/zookeeper/log"})
    void snapshotsWithoutTheirLogsAreRefusedUntilTheLossIsConfirmed(String dialect, String data, String logs)
            throws Exception {
        container.data(data, "snapshot.0");
        assertThat(container.refusal(dialect)).contains("txn logs are missing in " + logs, data + "/initialize");

        container.write(data + "/initialize", "");
        assertThat(container.start(dialect)).doesNotContainKey("dataLogDir");
    }

    @Test
    void serverThatHasNeverWrittenATxnStarts() throws Exception {
        container.data("/data", "snapshot.0").data("/datalog");

        assertThat(container.start("any")).containsEntry("dataLogDir", "/datalog");
    }

    @Test
    void logThatIsLostAfterAStartOfThisImageIsNoticed() throws Exception {
        container.data("/data", "snapshot.0").data("/datalog", "log.1").start("any");
        container.data("/data", "quorate.lock");
        Files.move(container.file("/datalog/version-2"), container.file("/gone"));

        assertThat(container.refusal("any")).contains("txn logs are missing in /datalog");
    }

    @ParameterizedTest
    @CsvSource({"snapshot.5, server.1=a:1:2", "currentEpoch, server.1=a:1:2 server.2=b:1:2"})
    void logThatZooKeeperHasWrittenAfterTheParkingIsMissed(String rewritten, String servers) throws Exception {
        container.volumes("/data").set("ZOO_SERVERS=" + servers);
        container.data("/data", "snapshot.5", "currentEpoch", "parked.log.1", "historyEnd", "quorate.lock");
        Path files = container.file("/data/version-2");
        new ParkingTime(files).record();
        assertThat(container.start("official")).doesNotContainKey("dataLogDir");

        Instant parked = Files.getLastModifiedTime(files.resolve("parked.time")).toInstant();
        Files.setLastModifiedTime(files.resolve(rewritten), FileTime.from(parked.plusSeconds(2)));
        assertThat(container.refusal("official")).contains("txn logs are missing in /datalog");

        // In a copy, all files have new times.
        Files.setLastModifiedTime(files.resolve("parked.time"), FileTime.from(parked.plusSeconds(1)));
        assertThat(container.start("official")).doesNotContainKey("dataLogDir");
    }

    @Test
    void memberThatCanHealMayHaveLostItsLog() throws Exception {
        container.write("/conf/zoo.cfg", "dataDir=/data\ndataLogDir=/datalog\nserver.1=a:1:2\nserver.2=b:1:2\n");
        container.data("/data", "snapshot.0");
        assertThat(container.refusal("any")).contains("txn logs are missing");

        container.data("/data", "historyEnd", "logLocation");
        assertThat(container.start("any")).containsKey("server.2");
        assertThat(container.file("/data/version-2/logLocation")).doesNotExist();
    }

    @Test
    void configurationThatOverlooksTheLogsIsRefused() throws Exception {
        container.write("/conf/zoo.cfg", "dataDir=/data\n");
        container.data("/data", "snapshot.0").data("/datalog", "log.1");

        assertThat(container.refusal("any")).contains("set dataLogDir=/datalog in /conf/zoo.cfg");
    }

    @ParameterizedTest
    @CsvSource({
        "official, /bitnami/zookeeper/data",
        "official, /var/lib/zookeeper/data",
        "bitnami, /data",
        "bitnami, /bitnami/zookeeper",
        "confluent, /data",
        "any, /data/data"
    })
    void serverDoesNotStartEmptyBesideData(String dialect, String directory) throws Exception {
        container.data(directory, "snapshot.0", "log.1");

        assertThat(container.refusal(dialect)).contains("There are data in " + directory + "/version-2");
    }

    @ParameterizedTest
    @CsvSource({"1000 9000, /none", "1000 9000, /var/lib/zookeeper", "0 0, /none", "9000 9000, /etc/zookeeper/secrets"})
    void serverDoesNotStartEmptyWhereConfluentsVolumesMayHaveHadData(String birthTimes, String volume)
            throws Exception {
        container.confluentVolumes(birthTimes).volumes(volume);

        assertThat(container.refusal("confluent")).contains("anonymous volumes", "QUORATE_START_EMPTY=true");
        assertThat(container.set("QUORATE_START_EMPTY=true").start("confluent")).containsKey("dataDir");
    }

    @ParameterizedTest
    @CsvSource({
        "9000 9001, /none, A=b",
        "9000 9000, /var/lib/zookeeper, A=b",
        "1000 9000, /var/lib/zookeeper/data, A=b",
        "9000 9000, /etc/zookeeper/secrets, KUBERNETES_SERVICE_HOST=10.0.0.1"
    })
    void firstStartWithConfluentsVariablesNeedsNoConfirmation(String birthTimes, String volume, String variable)
            throws Exception {
        container.confluentVolumes(birthTimes).volumes(volume).set(variable).start("confluent");

        assertThat(container.messages()).doesNotContain("Warning");
    }

    @ParameterizedTest
    @CsvSource({"/opt/zookeeper-3.4.13/data, ''", "/zookeeper, /data", "/tmp, /zookeeper", "/mnt, /a/b/c/d"})
    void dataAreFoundOnAnyVolume(String volume, String below) throws Exception {
        container.volumes(volume).data(volume + below, "log.1");
        assertThat(container.refusal("any")).contains(volume + below + "/version-2", "QUORATE_START_EMPTY=true");

        assertThat(container.set("QUORATE_START_EMPTY=true").start("any")).containsEntry("dataDir", "/data");
    }

    @Test
    void newMemberStartsBesideOtherMembersAndBackupsButNotBesideItsOwnData() throws Exception {
        container.volumes("/shared").set("ZOO_SERVERS=server.1=a:1:2 server.2=b:1:2", "ZOO_MY_ID=2");
        container
                .data("/shared/1/data", "snapshot.0")
                .write("/shared/1/data/myid", "1")
                .data("/shared/1/log", "log.1");
        container.data("/shared/backup/1", "snapshot.0", "log.1").write("/shared/backup/1/index", "");
        assertThat(container.start("any")).containsEntry("dataDir", "/data");

        container.data("/shared/2", "snapshot.0").write("/shared/2/myid", "2");
        assertThat(container.refusal("any")).contains("There are data in /shared/2/version-2");
    }

    @Test
    void standaloneConfigurationBesideAListOfServersIsRefused() throws Exception {
        container.write("/conf/zoo.cfg", "dataDir=/data\nclientPort=2181\n");
        container.set("ZOO_SERVERS=server.1=a:2888:3888;2181 server.2=b:2888:3888;2181");

        assertThat(container.refusal("any")).contains("ZOO_SERVERS lists 2 servers", "would run alone");
    }

    @ParameterizedTest
    @CsvSource({
        "server.1=[fd00:1:2:a::1]:2888:3888;2181",
        "server.1=a:2888:3888|b:2888:3888;2181",
        "server.1=a:2888:3888:participant;0.0.0.0:2181"
    })
    void singleServerIsNotTakenForSeveral(String servers) throws Exception {
        assertThat(container.set("ZOO_SERVERS=" + servers).start("any")).containsKey("server.1");
    }

    @Test
    void configurationUnderAnotherNameIsNotReplacedByTheDefault() throws Exception {
        assertThat(container.write("/conf/zookeeper.cfg", "").refusal("any")).contains("/conf has zookeeper.cfg");
    }

    @Test
    void directoryInPlaceOfTheConfigurationIsExplained() throws Exception {
        Files.createDirectory(container.file("/conf/zoo.cfg"));

        assertThat(container.refusal("any")).contains("/conf/zoo.cfg is a directory");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            official  | ZOO_SERVERS=a:2888:3888,b:2888:3888                   | would run alone
            official  | ZOO_SERVERS=server.1=a:1:2;2181,server.2=b:1:2;2181   | would run alone
            official  | ZOOKEEPER_SERVERS=a:2888:3888;b:2888:3888             | would run alone
            official  | ZOO_MY_ID=zk-0                                        | ZOO_MY_ID is zk-0: expected the number
            bitnami   | ZOO_SERVERS=server.1=a:2888:3888                      | expected HOST:PORT:PORT
            bitnami   | ZOO_SERVERS=a:1:2::1,b:1:2::1                         | has server.1 twice
            bitnami   | ZOO_SERVERS_FILE=/missing                             | names /missing, which cannot be read
            bitnami   | ZOO_HEAP_SIZE=1g ALLOW_ANONYMOUS_LOGIN=yes            | expected the heap in MB
            bitnami   | ZOO_ENABLE_AUTH=yes ZOO_SERVER_USERS=a                | give each user one password
            bitnami   | ZOO_ENABLE_QUORUM_AUTH=yes ZOO_ENABLE_AUTH=yes        | needs ZOO_QUORUM_LEARNER_USER
            confluent | ZOOKEEPER_SERVERS=a:2888:3888,b:2888:3888             | would run alone
            confluent | ZOOKEEPER_SERVERS=a:2888:3888;b:2888:3888             | set ZOOKEEPER_SERVER_ID
            """)
    void variableThatCannotBeHonouredStopsTheStart(String dialect, String variables, String sentence) throws Exception {
        assertThat(container.set(variables.split(" ", -1)).refusal(dialect)).contains(sentence);
    }
}
