package io.quorate.admin.words;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.FixedServerStats;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.SessionsAndWatches;
import io.quorate.replica.Status;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/// Runs the four-letter words against fixed statistics.
final class FourLetterAnswersTest {
    private static final String STANDALONE_NUMBERS = """
            Latency min/avg/max: 0/2.3333/4
            Received: 5
            Sent: 4
            Connections: 2
            Outstanding: 1
            Zxid: 0x10000002a
            Mode: standalone
            Node count: 5
            """;

    @Test
    void srvrOfAStandaloneServer() {
        assertThat(answer("srvr", FixedServerStats.STANDALONE)).isEqualTo("""
                Zookeeper version: 3.9.6-quorate-0.1.0, built on 2026-11-22 00:00 UTC
                """ + STANDALONE_NUMBERS);
    }

    @Test
    void srvrOfALeaderAddsTheSizesOfProposals() {
        assertThat(answer("srvr", FixedServerStats.LEADER)).endsWith("""
                Mode: leader
                Node count: 5
                Proposal sizes last/min/max: 40/20/60
                """);
    }

    @Test
    void readOnlyModeIsShown() {
        assertThat(answer("isro", FixedServerStats.IN_THE_DARK)).isEqualTo("ro");
        assertThat(answer("srvr", FixedServerStats.IN_THE_DARK)).startsWith("""
                        Zookeeper version: 3.9.6-quorate-0.1.0, built on 2026-11-22 00:00 UTC
                        READ-ONLY mode; serving only read-only clients
                        Latency""").contains("Mode: read-only\n");
        assertThat(answer("mntr", FixedServerStats.IN_THE_DARK))
                .contains("zk_server_state\tread-only\n", "zk_local_sessions\t10\n")
                .doesNotContain("zk_peer_state");
    }

    @Test
    void statListsConnectionsBeforeTheNumbers() {
        assertThat(answer("stat", FixedServerStats.STANDALONE)).isEqualTo("""
                Zookeeper version: 3.9.6-quorate-0.1.0, built on 2026-11-22 00:00 UTC
                Clients:
                 /127.0.0.1:50000[1](queued=1,recved=12,sent=11)
                 /127.0.0.1:50001[1](queued=0,recved=0,sent=0)

                """ + STANDALONE_NUMBERS);
    }

    @Test
    void consSaysAllAboutConnectionsThatHaveASession() {
        assertThat(answer("cons", FixedServerStats.STANDALONE)).isEqualTo("""
                 /127.0.0.1:50000[1](queued=1,recved=12,sent=11,sid=0x1000,lop=GETD,est=1700000000000,to=4000,\
                lcxid=0x7,lzxid=0x2a,lresp=99,llat=3,minlat=0,avglat=1,maxlat=5)
                 /127.0.0.1:50001[1](queued=0,recved=0,sent=0)

                """);
    }

    @Test
    void confOfAStandaloneServer() {
        assertThat(answer("conf", FixedServerStats.STANDALONE)).isEqualTo("""
                clientPort=2181
                secureClientPort=-1
                dataDir=/d/version-2
                dataDirSize=100
                dataLogDir=/l/version-2
                dataLogSize=200
                tickTime=2000
                maxClientCnxns=60
                minSessionTimeout=4000
                maxSessionTimeout=40000
                clientPortListenBacklog=-1
                serverId=3
                """);
    }

    @Test
    void confOfAMemberAddsTheEnsemble() {
        assertThat(answer("conf", FixedServerStats.LEADER)).endsWith("""
                serverId=3
                initLimit=10
                syncLimit=5
                electionAlg=3
                electionPort=3888
                quorumPort=2888
                peerType=1
                membership:\s
                server.1=h:1:2:participant
                server.3=h:3:4:observer
                version=0""");
    }

    @Test
    void mntrSeparatesByTabsAndHasTheKeysThatMonitorsNeed() {
        assertThat(answer("mntr", FixedServerStats.LEADER).lines())
                .contains(
                        "zk_version\t3.9.6-quorate-0.1.0, built on 2026-11-22 00:00 UTC",
                        "zk_server_state\tleader",
                        "zk_peer_state\tleading - broadcast",
                        "zk_avg_latency\t2.3333",
                        "zk_num_alive_connections\t2",
                        "zk_znode_count\t5",
                        "zk_watch_count\t6",
                        "zk_ephemerals_count\t7",
                        "zk_approximate_data_size\t8",
                        "zk_global_sessions\t9",
                        "zk_quorum_size\t1",
                        "zk_learners\t4",
                        "zk_synced_followers\t1",
                        "zk_synced_observers\t1",
                        "zk_synced_non_voting_followers\t1",
                        "zk_pending_syncs\t1");
        assertThat(answer("mntr", FixedServerStats.STANDALONE))
                .doesNotContain("zk_peer_state", "zk_learners", "zk_quorum_size");
    }

    @Test
    void mntrShowsTimesInWholeMilliseconds() {
        assertThat(answer("mntr", FixedServerStats.LEADER).lines())
                .contains(
                        "zk_diff_count\t2",
                        "zk_avg_fsynctime\t3.5",
                        "zk_min_fsynctime\t2",
                        "zk_max_fsynctime\t5",
                        "zk_cnt_fsynctime\t2",
                        "zk_sum_fsynctime\t7",
                        "zk_p99_proposal_latency\t3",
                        "zk_cnt_readlatency\t2",
                        "zk_max_updatelatency\t4",
                        "zk_cnt_write_final_proc_time_ms\t0",
                        "zk_avg_2_learner_handler_qp_size\t7.0",
                        "zk_avg_learner_handler_qp_size\t7.0",
                        "zk_max_2_learner_handler_qp_time_ms\t3",
                        "zk_p99_2_ack_latency\t4",
                        "zk_app_quota_bytes_limit_per_namespace\t109");
    }

    @Test
    void mntrListsQuantilesInAscendingOrder() {
        assertThat(answer("mntr", FixedServerStats.LEADER)).contains("""
                        zk_p50_proposal_latency\t3
                        zk_p95_proposal_latency\t3
                        zk_p99_proposal_latency\t3
                        zk_p999_proposal_latency\t3
                        """);
    }

    @Test
    void mntrShowsObserverMasters() {
        assertThat(answer("mntr", FixedServerStats.status(ServerState.FOLLOWING, "broadcast", true, false))
                        .lines())
                .contains("zk_synced_observers\t1")
                .noneMatch(line -> line.startsWith("zk_observer_master_id") || line.startsWith("zk_learners"));
        assertThat(answer("mntr", FixedServerStats.status(ServerState.OBSERVING, "broadcast", true, false))
                        .lines())
                .contains("zk_observer_master_id\t2")
                .noneMatch(line -> line.startsWith("zk_synced_observers"));
    }

    @Test
    void onlySrvrIsAnsweredUnlessAllowed() {
        assertThat(answer(Set.of(), "ruok", FixedServerStats.STANDALONE))
                .isEqualTo("ruok is not executed because it is not in the whitelist.\n");
        assertThat(answer(Set.of(), "telnet close", FixedServerStats.STANDALONE))
                .isEqualTo("telnet close is not executed because it is not in the whitelist.\n");
        assertThat(answer(Set.of("srvr"), "srvr", FixedServerStats.STANDALONE)).startsWith("Zookeeper version: ");
        assertThat(answer(Set.of("ruok"), "ruok", FixedServerStats.STANDALONE)).isEqualTo("imok");
        assertThat(answer(Set.of("RUOK"), "ruok", FixedServerStats.STANDALONE)).startsWith("ruok is not executed");
    }

    @Test
    void unknownWordHasNoReply() {
        assertThat(answer("quit", FixedServerStats.STANDALONE)).isEqualTo("none");
    }

    @Test
    void aServerThatDoesNotServeSaysSo() {
        String sentence = "This ZooKeeper instance is not currently serving requests\n";
        for (String word : List.of("srvr", "stat", "mntr", "conf", "cons", "dirs", "srst", "crst")) {
            assertThat(answer(word, FixedServerStats.LOOKING)).as(word).isEqualTo(sentence);
        }
        assertThat(answer("ruok", FixedServerStats.LOOKING)).isEqualTo("imok");
        assertThat(answer("isro", FixedServerStats.LOOKING)).isEqualTo("null");
        assertThat(answer("gtmk", FixedServerStats.LOOKING)).isEqualTo("306");
        assertThat(answer("stmk 18", FixedServerStats.LOOKING)).isEqualTo("18");
        assertThat(answer("envi", FixedServerStats.LOOKING)).startsWith("Environment:\nzookeeper.version=3.9.6");
    }

    @Test
    void wordsWithShortReplies() {
        assertThat(answer("isro", FixedServerStats.STANDALONE)).isEqualTo("rw");
        assertThat(answer("dirs", FixedServerStats.STANDALONE)).isEqualTo("datadir_size: 100\nlogdir_size: 200\n");
        assertThat(answer("wchs", FixedServerStats.STANDALONE))
                .isEqualTo("3 connections watching 4 paths\nTotal watches:6\n");
        assertThat(answer("hash", FixedServerStats.STANDALONE)).isEqualTo("80: 77\n100000080: -5\n");
        assertThat(answer("srst", FixedServerStats.STANDALONE)).isEqualTo("Server stats reset.\n");
        assertThat(answer("crst", FixedServerStats.STANDALONE)).isEqualTo("Connection stats reset.\n");
    }

    @Test
    @SuppressWarnings("JavaUtilDate") // ZooKeeper prints one
    void dumpListsExpiriesAndEphemerals() {
        assertThat(answer("dump", FixedServerStats.STANDALONE)).isEqualTo("""
                SessionTracker dump:
                Session Sets (2)/(3):
                1 expire at %s:
                	0x1000
                2 expire at %s:
                	0x1001
                	0x1002
                ephemeral nodes dump:
                Sessions with Ephemerals (1):
                0x1000:
                	/lock-1
                	/lock-2
                Connections dump:
                Connections Sets (1)/(1):
                1 expire at %s:
                	ip: /127.0.0.1:50000 sessionId: 0x1000
                """.formatted(
                        new Date(1_700_000_004_000L), new Date(1_700_000_006_000L), new Date(1_700_000_006_000L)));
    }

    @Test
    void dumpOfAFollowerSaysWhichSessionsThereAre() {
        SessionsAndWatches survey =
                new SessionsAndWatches(FixedServerStats.SURVEY.tree(), null, Collections.emptySortedMap(), List.of());
        assertThat(answer("dump", FixedServerStats.LEADER, survey)).startsWith("""
                SessionTracker dump:
                Local Session Sets (0)/(0):
                Global Sessions(2):
                0x1000	4000ms
                0x1001	6000ms
                ephemeral nodes dump:
                """);
    }

    @Test
    void watchesAreListedBySessionAndByPath() {
        assertThat(answer("wchc", FixedServerStats.STANDALONE)).isEqualTo("""
                0x1000
                	/a
                	/b
                0x1001
                	/a

                """);
        assertThat(answer("wchp", FixedServerStats.STANDALONE)).isEqualTo("""
                /a
                	0x1000
                	0x1001
                /b
                	0x1000

                """);
    }

    @Test
    void stoppingServerListsNoSessions() {
        for (String word : List.of("dump", "wchc", "wchp")) {
            assertThat(answer(word, FixedServerStats.STANDALONE, null))
                    .as(word)
                    .startsWith("This ZooKeeper instance is not");
        }
    }

    private static String answer(String word, Status status) {
        return answer(Set.of("*"), word, status);
    }

    private static String answer(Set<String> allowed, String word, Status status) {
        return answer(allowed, word, status, FixedServerStats.SURVEY);
    }

    private static String answer(String word, Status status, @Nullable SessionsAndWatches survey) {
        return answer(Set.of("*"), word, status, survey);
    }

    private static String answer(Set<String> allowed, String word, Status status, @Nullable SessionsAndWatches survey) {
        String answer = new FourLetterAnswers(allowed, new FixedServerStats(status, survey, new AtomicLong(306)))
                .answer(word, FixedServerStats.TWO);
        return answer == null ? "none" : answer;
    }
}
