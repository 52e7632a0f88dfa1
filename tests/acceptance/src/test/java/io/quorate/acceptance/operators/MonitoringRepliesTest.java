package io.quorate.acceptance.operators;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares the format of every four-letter word and HTTP command with that of a ZooKeeper in the same role, so
/// that the same parsers work.
final class MonitoringRepliesTest extends OnTestbed {
    private static final Map<String, String> SETTINGS = Map.of("admin.enableServer", "true");

    private static final List<String> INTENDED = List.of(
            // ZooKeeper returns null in an ensemble.
            "/initial_configuration lacks .initial_configuration: NULL",
            "/initial_configuration has also .initial_configuration: STRING",
            // The names of 3.9, which monitoring reads. 3.10 has only jvm.memory.
            "envi has also os.memory.free",
            "envi has also os.memory.max",
            "envi has also os.memory.total");

    /// Quorate has no metrics for each learner's queue. Metrics of namespaces have their own test.
    private static final Pattern NOT_COMPARED =
            Pattern.compile("_(per_namespace|learner_handler_qp_(size|time_ms))\\b");

    private static final Pattern ADDED_SETTINGS = Pattern.compile("^/?conf\\w* has also \\.?"
            + "(enforceQuota|memoryLimitBytes|console.changes|maxClientHoldMillis|leaderTimeoutMillis)[=:]");

    private static final List<String> WORDS = List.of(
            "conf",
            "cons",
            "dirs",
            "dump",
            "gtmk",
            "hash",
            "isro",
            "ruok",
            "srvr",
            "stat",
            "stmk\0\0\0\0\0\0\1\62",
            "wchc",
            "wchp",
            "wchs");

    /// Sent last, so that the other words still show statistics.
    private static final List<String> RESETS = List.of("crst", "srst");

    private static final List<String> PAGES = List.of("""
            /configuration /connections /connection_stat_reset /dirs /dump /get_trace_mask /hash
            /initial_configuration /is_read_only /last_snapshot /leader /observer_connection_stat_reset /observers
            /ruok /server_stats /set_trace_mask?traceMask=306 /stat_reset /stats /voting_view /watch_summary
            /watches /watches_by_path /zabstate /nothing_of_this_name
            """.strip().split("\\s+"));

    /// The metrics that Grafana's usual ZooKeeper dashboard reads from a leader.
    private static final String DASHBOARD = """
            znode_count ephemerals_count unrecoverable_error_count digest_mismatches_count
            startup_snap_load_time startup_snap_load_time_count startup_snap_load_time_sum startup_txns_loaded
            startup_txns_loaded_count startup_txns_loaded_sum dbinittime dbinittime_count dbinittime_sum
            quorum_size leader_uptime learners synced_non_voting_followers synced_observers commit_count
            global_sessions snap_count diff_count looking_count proposal_count last_proposal_size
            max_proposal_size min_proposal_size follower_sync_time_sum learner_handler_qp_size_sum
            quit_leading_due_to_disloyal_voter om_commit_process_time_ms_sum om_proposal_process_time_ms_sum
            watch_count local_sessions node_changed_watch_count_sum node_children_watch_count_sum
            node_deleted_watch_count_sum node_created_watch_count_sum revalidate_count stale_sessions_expired
            dead_watchers_cleared dead_watchers_queued dead_watchers_cleaner_latency_sum
            add_dead_watcher_stall_time outstanding_requests last_client_response_size min_client_response_size
            max_client_response_size write_per_namespace_sum read_per_namespace_sum bytes_received_count
            connection_request_count num_alive_connections connection_rejected connection_drop_count
            connection_drop_probability sessionless_connections_expired connection_token_deficit_sum
            open_file_descriptor_count fsynctime fsynctime_count fsynctime_sum snapshottime_sum
            snapshottime_count prep_process_time_sum prep_processor_queue_time_ms_sum
            prep_processor_queue_size_sum prep_processor_request_queued outstanding_changes_queued
            outstanding_changes_removed close_session_prep_time_sum sync_process_time_sum
            sync_processor_queue_flush_time_ms_sum sync_processor_queue_size_sum approximate_data_size
            sync_processor_request_queued sync_processor_batch_size_sum commit_process_time_sum
            read_commitproc_time_ms_sum write_commitproc_time_ms_sum write_commit_proc_req_queued_sum
            read_commit_proc_req_queued_sum commit_commit_proc_req_queued_sum requests_in_session_queue_sum
            read_commit_proc_issued_sum write_commit_proc_issued_sum
            concurrent_request_processing_in_commit_processor_sum
            time_waiting_empty_pool_in_commit_processor_read_ms_sum pending_session_queue_size_sum
            local_write_committed_time_ms_sum packets_received server_write_committed_time_ms_sum
            write_batch_time_in_commit_processor_sum reads_after_write_in_session_queue_sum
            session_queues_drained_sum reads_issued_from_session_queue_sum request_commit_queued
            write_final_proc_time_ms_sum read_final_proc_time_ms_sum readlatency_sum updatelatency_sum
            packets_sent max_latency min_latency avg_latency proposal_latency_sum quorum_ack_latency_sum
            proposal_ack_creation_latency propagation_latency_sum commit_propagation_latency_sum
            tls_handshake_exceeded outstanding_tls_handshake ensemble_auth_fail ensemble_auth_success
            ensemble_auth_skip jvm_classes_loaded jvm_threads_current response_packet_cache_misses
            response_packet_cache_hits response_packet_get_children_cache_misses
            response_packet_get_children_cache_hits jvm_threads_deadlocked jvm_pause_time_ms_sum
            jvm_gc_collection_seconds_sum jvm_threads_state jvm_memory_pool_bytes_used
            """;

    private Ensemble ensemble(Flavor... flavors) {
        return testbed.ensemble(List.of(flavors), SETTINGS);
    }

    @Test
    void ofAServerThatIsAlone() throws Exception {
        compare(ensemble(APACHE).start().member(1), ensemble(QUORATE).start().member(1));
    }

    @Test
    void ofAFollower() throws Exception {
        Ensemble mixed = ensemble(APACHE, QUORATE, APACHE).startLedBy(3);
        compare(mixed.member(1), mixed.member(2));
    }

    @Test
    void ofALeader() throws Exception {
        Ensemble apaches = ensemble(QUORATE, APACHE, APACHE).startLedBy(3);
        Ensemble ours = ensemble(APACHE, QUORATE, QUORATE).startLedBy(3);
        compare(apaches.member(3), ours.member(3));
    }

    @Test
    void aboutObservers() throws Exception {
        List<Set<String>> told = new ArrayList<>();
        for (Flavor flavor : List.of(APACHE, QUORATE)) {
            Ensemble ensemble = testbed.ensemble(
                    new Ensemble.Plan(List.of(flavor, APACHE), 2, Set.of(2)),
                    Map.of("admin.enableServer", "true", "standaloneEnabled", "false"));
            ensemble.start();
            Member leader = ensemble.member(1);
            leader.awaitAdminServer();
            work(ensemble.member(2));
            told.add(page(leader, "/observers"));
            assertThat(leader.page("/commands/obsr"))
                    .contains("\"synced_observers\" : 1", "\"sid\" : 2")
                    .doesNotContain("\"requests\" : 0");
            assertThat(leader.page("/commands/orst")).contains("\"error\" : null");
            assertThat(leader.page("/commands/obsr")).contains("\"requests\" : 0");
        }
        assertThat(told.getLast()).isEqualTo(told.getFirst());
    }

    @Test
    void aboutWhatIsReadAndWrittenInANamespace() throws Exception {
        List<Set<String>> told = new ArrayList<>();
        for (Flavor flavor : List.of(APACHE, QUORATE)) {
            Member member = ensemble(flavor).start().member(1);
            work(member);
            told.add(member.ask("mntr")
                    .lines()
                    .filter(line -> line.contains("_app_") && line.contains("_per_namespace"))
                    .collect(Collectors.toSet()));
        }
        assertThat(told.getLast()).hasSize(10).isEqualTo(told.getFirst());
    }

    @Test
    void aDashboardForZooKeeperFindsAllThatItAsksFor() throws Exception {
        Member leader = ensemble(QUORATE, QUORATE, QUORATE).startLedBy(3).member(3);
        leader.awaitAdminServer();
        work(leader);
        Set<String> names = leader.page("/metrics")
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("[{ ]", 2)[0])
                .collect(Collectors.toSet());
        assertThat(names).contains(DASHBOARD.strip().split("\\s+"));
    }

    @Test
    @Tag("long")
    void quantilesForgetWhatIsOlderThanAboutAMinute() throws Exception {
        Member member = ensemble(QUORATE).start().member(1);
        member.awaitAdminServer();
        work(member);
        String quiet = "\nupdatelatency{quantile=\"0.99\"} NaN\n";
        assertThat(member.page("/metrics")).doesNotContain(quiet);
        Eventually.holds(
                "the writes have left the window",
                Duration.ofMinutes(3),
                () -> member.page("/metrics").contains(quiet));
    }

    private static void work(Member server) throws Exception {
        try (StockClient session = StockClient.connect(server)) {
            ZooKeeper client = session.zk();
            String _ = client.create("/app", new byte[5], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            String _ = client.create("/app/child", new byte[20], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            Stat _ = client.setData("/app", new byte[50], -1);
            byte[] _ = client.getData("/app", false, null);
            List<String> _ = client.getChildren("/app", false);
            assertThat(client.exists("/app/child", false)).isNotNull();
            assertThat(client.exists("/app/none", false)).isNull();
            List<OpResult> _ = client.multi(List.of(Op.getData("/app"), Op.getChildren("/app")));
            List<OpResult> _ = client.multi(List.of(Op.setData("/app", new byte[7], -1), Op.delete("/app/child", -1)));
        }
    }

    private static void compare(Member apache, Member quorate) throws Exception {
        apache.awaitAdminServer();
        quorate.awaitAdminServer();
        try (StockClient one = StockClient.connect(apache);
                StockClient other = StockClient.connect(quorate)) {
            populate(one.zk(), "/held-1");
            populate(other.zk(), "/held-2");
            var differences = new ArrayList<String>();
            for (String word : WORDS) {
                note(word, ReplyFormat.ofText(apache.ask(word)), ReplyFormat.ofText(quorate.ask(word)), differences);
            }
            // Quorate also has the names of 3.9, and metrics of its own.
            noteMissing("envi", keys(apache, "envi", '='), keys(quorate, "envi", '='), differences);
            noteMissing("envi", memoryLines(apache), memoryLines(quorate), differences);
            noteMissing("mntr", keys(apache, "mntr", '\t'), keys(quorate, "mntr", '\t'), differences);
            noteMissing(
                    "mntr",
                    ReplyFormat.ofText(apache.ask("mntr")),
                    ReplyFormat.ofText(quorate.ask("mntr")),
                    differences);
            noteMissing("/monitor", page(apache, "/monitor"), page(quorate, "/monitor"), differences);
            noteMissing("/commands", commands(apache), commands(quorate), differences);
            for (String page : PAGES) {
                note(page, page(apache, page), page(quorate, page), differences);
            }
            for (String word : RESETS) {
                note(word, ReplyFormat.ofText(apache.ask(word)), ReplyFormat.ofText(quorate.ask(word)), differences);
            }
            differences.removeAll(INTENDED);
            differences.removeIf(NOT_COMPARED.asPredicate().or(ADDED_SETTINGS.asPredicate()));
            assertThat(differences).isEmpty();
        }
    }

    /// Creates an ephemeral znode, a digest and a watch, so that no list is empty.
    private static void populate(ZooKeeper client, String path) throws Exception {
        String _ = client.create(path, new byte[10], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
        // A digest is kept after every 128th txn.
        for (int i = 0; i < 128; i++) {
            client.setData(path, new byte[10], -1, (_, _, _, _) -> {}, null);
        }
        byte[] _ = client.getData(path, true, null);
    }

    /// The other values of `envi` are free text.
    private static Set<String> memoryLines(Member member) throws IOException {
        return ReplyFormat.ofText(member.ask("envi")).stream()
                .filter(line -> line.contains(".memory."))
                .collect(Collectors.toSet());
    }

    private static Set<String> keys(Member member, String word, char separator) throws IOException {
        return ReplyFormat.ofKeys(member.ask(word), separator);
    }

    /// The commands on the index page.
    private static Set<String> commands(Member member) throws IOException {
        return member.page("/commands")
                .lines()
                .filter(line -> line.startsWith("<a href"))
                .collect(Collectors.toSet());
    }

    private static Set<String> page(Member member, String name) throws IOException {
        return ReplyFormat.ofJson(member.page("/commands" + name));
    }

    private static void noteMissing(String question, Set<String> apaches, Set<String> ours, List<String> differences) {
        var missing = new TreeSet<>(apaches);
        missing.removeAll(ours);
        missing.forEach(line -> differences.add(question + " lacks " + line));
    }

    private static void note(String question, Set<String> apaches, Set<String> ours, List<String> differences) {
        noteMissing(question, apaches, ours, differences);
        var more = new TreeSet<>(ours);
        more.removeAll(apaches);
        more.forEach(line -> differences.add(question + " has also " + line));
    }
}
