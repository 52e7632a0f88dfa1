package io.quorate.doctor;

import static io.quorate.doctor.ServerFiles.like;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.Fields;
import io.quorate.admin.Json;
import io.quorate.admin.conditions.ConditionJson;
import io.quorate.admin.conditions.ConditionKind;
import io.quorate.client.ServerAddress;
import io.quorate.doctor.checks.ClockCheck;
import io.quorate.doctor.checks.ConditionFindings;
import io.quorate.doctor.checks.RunningEnsembleCheck;
import io.quorate.doctor.findings.Findings;
import io.quorate.installation.ApacheAdminServer;
import io.quorate.installation.ConfiguredServer;
import io.quorate.model.Sentence;
import io.quorate.probe.RunningServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What servers answer, and what is wrong with it.
final class RunningFindingsTest {
    @TempDir
    Path temporary = Path.of("");

    private static final String MEMBERS = """
            membership:
            server.1=zk1:2888:3888:participant
            server.2=zk2:2888:3888:participant
            server.3=zk3:2888:3888:participant
            version=0
            """;

    private static RunningServer server(int id, String mode, String zxid) {
        return server(id, mode, zxid, Map.of());
    }

    private static RunningServer server(int id, String mode, String zxid, Map<String, String> more) {
        Map<String, String> answers = new HashMap<>(Map.of(
                "srvr",
                "Zookeeper version: 3.9.6-0123456789012345678901234567890123456789, built on 2026-01-01\n"
                        + "Latency min/avg/max: 0/0.4/12\nOutstanding: 0\nZxid: " + zxid + "\nMode: " + mode + "\n",
                "conf",
                "tickTime=2000\nserverId=" + id + "\n" + MEMBERS,
                "mntr",
                mode.equals("leader") ? "zk_synced_followers\t2\n" : "zk_x\t0\n"));
        answers.putAll(more);
        return new RunningServer(new ServerAddress("zk" + id, 2181), answers, "");
    }

    private static List<String> found(RunningServer... servers) {
        Findings findings = new Findings();
        RunningEnsembleCheck.check(List.of(servers), List.of(), findings);
        return ServerFiles.sentences(findings);
    }

    private static RunningServer down(int id) {
        return new RunningServer(new ServerAddress("zk" + id, 2181), Map.of(), "refused");
    }

    private static RunningServer leader() {
        return server(1, "leader", "0x100000005");
    }

    private static RunningServer follower(int id) {
        return server(id, "follower", "0x100000005");
    }

    @Test
    void aHealthyEnsembleHasNothingWrong() {
        assertThat(found(leader(), follower(2), follower(3))).isEmpty();
    }

    @Test
    void aWildcardInTheOwnLineIsNoOtherList() {
        Map<String, String> conf = Map.of("conf", "tickTime=2000\nserverId=1\n" + MEMBERS.replace("zk1", "0.0.0.0"));

        assertThat(found(server(1, "follower", "0x5", conf), server(2, "follower", "0x5"), server(3, "leader", "0x5")))
                .isEmpty();
    }

    @Test
    void aServerThatDoesNotAnswerIsAnError() {
        assertThat(found(leader(), follower(2), down(3)))
                .containsExactly("ERROR zk3:2181: It does not answer: refused.");
    }

    @Test
    void followersShowThatASilentLeaderLeads() {
        assertThat(found(down(1), follower(2), follower(3)))
                .containsExactly("ERROR zk1:2181: It does not answer: refused.");
    }

    @Test
    void twoLeadersAreAnError() {
        assertThat(found(leader(), server(2, "leader", "0x100000005"), follower(3)))
                .anySatisfy(like("ERROR zk1:2181, zk2:2181: There are 2 leaders*"));
    }

    @Test
    void noLeaderIsAnError() {
        Map<String, String> looking = Map.of("srvr", "This ZooKeeper instance is not currently serving requests\n");
        assertThat(found(server(1, "", "", looking), server(2, "", "", looking)))
                .contains(
                        "ERROR zk1:2181: It serves no clients: it looks for a leader, or synchronizes with one.",
                        "ERROR zk1:2181,zk2:2181: No leader was found, so nothing can be written there.");
    }

    @Test
    void withoutAMajorityTheAdviceIsToStartIt() {
        Map<String, String> looking = Map.of("srvr", "This ZooKeeper instance is not currently serving requests\n");
        Findings findings = new Findings();
        RunningEnsembleCheck.check(List.of(server(1, "", "", looking), down(2), down(3)), List.of(), findings);
        assertThat(findings.all().toString())
                .contains("Only 1 of these 3 servers runs. Start the others", "#the-majority-is-lost")
                .doesNotContain("election", "recover");
    }

    private static RunningServer reporting(RunningServer server, ConditionKind... kinds) {
        var conditions = Stream.of(kinds)
                .map(kind -> ConditionJson.translatable(kind.with(Sentence.of("Its words."), Sentence.of("Act."))))
                .toList();
        return server.with("cond", Json.of(new Fields().with(ConditionJson.LIST, conditions)));
    }

    @Test
    void conditionsReplaceTheChecksThatWouldRepeatThem() {
        var numbers = Map.of("mntr", "zk_synced_followers\t1\nzk_fsync_threshold_exceed_count\t2\n");
        RunningServer leader = server(1, "leader", "0x100009005", numbers);
        assertThat(found(leader, follower(2))).hasSize(3);
        assertThat(found(reporting(leader), reporting(follower(2))))
                .as("before the condition begins")
                .containsExactly("ERROR zk1:2181: It leads 3 voters, and 1 of the 2 others are in sync.");

        RunningServer later = reporting(leader, ConditionKind.NO_SPARE_VOTER, ConditionKind.VOTER_MISSING);
        assertThat(found(later, reporting(follower(2)))).isEmpty();
        Findings findings = new Findings();
        ConditionFindings.add(later, findings);
        assertThat(ServerFiles.sentences(findings))
                .containsExactlyInAnyOrder(
                        "WARNING zk1:2181: no_spare_voter: Its words.", "WARNING zk1:2181: voter_missing: Its words.");
    }

    @Test
    void aSmallEnsembleWithAllItsVotersIsOnlyANote() {
        Findings findings = new Findings();
        ConditionFindings.add(reporting(leader(), ConditionKind.NO_SPARE_VOTER), findings);
        assertThat(ServerFiles.sentences(findings)).containsExactly("note zk1:2181: no_spare_voter: Its words.");
    }

    @Test
    void whetherSilentServersHaveALeaderIsNotKnown() {
        assertThat(found(down(1))).containsExactly("ERROR zk1:2181: It does not answer: refused.");
    }

    @Test
    void aServerThatDecidesAloneBesideOthersIsAnError() {
        assertThat(found(leader(), follower(2), server(3, "standalone", "0x1")))
                .anySatisfy(like("ERROR zk3:2181: It runs standalone*"));
    }

    @Test
    void followersThatAreNotInStepAreMissed() {
        RunningServer leader = leader().with("mntr", "zk_synced_followers\t1\n");
        assertThat(found(leader, follower(2), follower(3)))
                .containsExactly("ERROR zk1:2181: It leads 3 voters, and 1 of the 2 others are in sync.");
    }

    @Test
    void aServerThatIsFarBehindIsAWarning() {
        assertThat(found(server(1, "leader", "0x100009005"), follower(2), follower(3)))
                .contains("WARNING zk2:2181: It is at 0x100000005, 36864 txns behind 0x100009005.");
    }

    @Test
    void listsVersionsSettingsAndDigestsThatDifferAreNamed() {
        RunningServer other = follower(3)
                .with("conf", "tickTime=3000\nserverId=2\n" + MEMBERS.replace("zk3", "zk4"))
                .with("hash", "100000080: 77\n")
                .with("srvr", "Zookeeper version: 3.8.4-x, built on\nZxid: 0x100000005\nMode: follower\n");
        RunningServer one = leader().with("hash", "100000080: 78\n");
        assertThat(found(one, follower(2), other))
                .anySatisfy(like("*They are of different versions: 3.8.4*"))
                .anySatisfy(like("*tickTime differs: 2000 (zk1:2181, zk2:2181), 3000 (zk3:2181).*"))
                .contains("ERROR zk3:2181: It says that it is server 2, and so does zk2:2181.")
                .anySatisfy(like("*They have different lists of servers: *"))
                .contains("ERROR zk3:2181: After the txn 100000080 its tree was not that of zk1:2181: their digests"
                        + " differ.")
                .anySatisfy(like("note zk3:2181: It is Apache ZooKeeper 3.8.4*"));
    }

    @Test
    void wordsThatAreNotAllowedAreOnlyMissed() {
        RunningServer shy = new RunningServer(
                new ServerAddress("zk1", 2181),
                Map.of("srvr", "Zookeeper version: 3.9.6, built on\nZxid: 0x1\nMode: leader\n"),
                "");
        assertThat(found(shy, follower(2), follower(3)))
                .satisfiesExactly(like("note zk1:2181: mntr or conf is not allowed there*"));
    }

    @Test
    void slowAndBusyServersAreWarnings() {
        RunningServer slow = server(1, "leader", "0x100000005", Map.of("srvr", """
                        Zookeeper version: 3.9.6, built on
                        Latency min/avg/max: 0/250.5/900
                        Outstanding: 900
                        Zxid: 0x100000005
                        Mode: leader
                        """, "mntr", """
                        zk_synced_followers\t2
                        zk_open_file_descriptor_count\t95
                        zk_max_file_descriptor_count\t100
                        zk_digest_mismatches_count\t1
                        """));
        assertThat(found(slow, follower(2), follower(3)))
                .containsExactly(
                        "WARNING zk1:2181: Requests take 250 ms on average.",
                        "WARNING zk1:2181: 900 requests are outstanding.",
                        "ERROR zk1:2181: Since its start 1 txns left a tree that differed from the leader's.",
                        "WARNING zk1:2181: It has 95 of at most 100 files and connections open.");
    }

    @Test
    void whoHasRefusedClientsForWantOfDescriptorsIsNamedWithTheLimit() {
        RunningServer full = leader().with("mntr", """
                        zk_synced_followers\t2
                        zk_open_file_descriptor_count\t190
                        zk_max_file_descriptor_count\t256
                        zk_connections_closed_too_few_descriptors\t7
                        """);
        assertThat(found(full, follower(2), follower(3)))
                .contains("WARNING zk1:2181: It has 190 of at most 256 files and connections open, and has refused 7"
                        + " clients to keep some free.");
    }

    @Test
    void aClockThatIsAnHourAheadIsAWarning() throws Exception {
        String later = DateTimeFormatter.RFC_1123_DATE_TIME.format(
                ZonedDateTime.now(ZoneOffset.UTC).plusHours(1));
        try (var admin = answering("HTTP/1.1 200 OK\r\nDate: " + later + "\r\n\r\n{}")) {
            Findings findings = new Findings();
            ClockCheck.check(List.of(here(leader())), configurations(admin), findings);
            assertThat(ServerFiles.sentences(findings))
                    .singleElement()
                    .asString()
                    .matches("WARNING 127.0.0.1:2181: Its clock is 3(600|5\\d\\d) s ahead of that of this machine\\.");
        }
    }

    /// The body is what the admin server of 3.9.6 writes.
    @Test
    void apachesDigestsAreComparedWithOurs() throws Exception {
        try (var admin = answering("""
                HTTP/1.1 200 OK\r
                Content-Type: application/json\r
                \r
                {
                  "digests" : [ {
                    "zxid" : 128,
                    "digest" : 274466821504,
                    "digest_version" : 2
                  }, {
                    "zxid" : 4294967424,
                    "digest" : -548702391665,
                    "digest_version" : 2
                  } ],
                  "command" : "hash",
                  "error" : null
                }""")) {
            RunningServer apache = ApacheAdminServer.withDigests(List.of(here(leader())), configurations(admin))
                    .getFirst();
            assertThat(apache.digests())
                    .containsExactlyInAnyOrderEntriesOf(Map.of("80", "274466821504", "100000080", "-548702391665"));
            RunningServer ours = server(2, "follower", "0x100000005", Map.of("hash", "80: 274466821504\n"));
            assertThat(found(apache, ours, follower(3))).isEmpty();
            RunningServer wrong = server(2, "follower", "0x100000005", Map.of("hash", "100000080: 5\n"));
            assertThat(found(apache, wrong, follower(3)))
                    .containsExactly("ERROR zk2:2181: After the txn 100000080 its tree was not that of 127.0.0.1:2181:"
                            + " their digests differ.");
        }
    }

    private static RunningServer here(RunningServer server) {
        return new RunningServer(new ServerAddress("127.0.0.1", 2181), server.answers(), "");
    }

    private List<ConfiguredServer> configurations(ServerSocket admin) throws IOException {
        Path config =
                Files.writeString(temporary.resolve("zoo.cfg"), "admin.serverPort=" + admin.getLocalPort() + "\n");
        return List.of(ConfiguredServer.read(config, null, null));
    }

    /// Says this to the first who asks.
    private static ServerSocket answering(String page) throws IOException {
        var admin = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(() -> {
            try (var socket = admin.accept()) {
                var in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
                while (!in.readLine().isEmpty()) {
                    // Only the end of the request counts.
                }
                socket.getOutputStream().write(page.getBytes(US_ASCII));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return admin;
    }
}
