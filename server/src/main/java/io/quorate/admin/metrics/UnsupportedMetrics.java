package io.quorate.admin.metrics;

import io.quorate.metrics.Distribution;
import io.quorate.metrics.Metric.Kind;
import io.quorate.metrics.Total;
import java.util.List;
import java.util.function.BiConsumer;

/// ZooKeeper metrics that this server does not measure, mostly of queues and caches that it does not have. They
/// are exported as 0, so that tools still find them.
final class UnsupportedMetrics {
    private static final List<String> COUNTERS = names("""
            add_dead_watcher_stall_time cnxn_closed_without_zk_server_running
            dead_watchers_cleared dead_watchers_queued
            ensemble_auth_fail ensemble_auth_skip ensemble_auth_success insecure_admin_count
            outstanding_changes_queued outstanding_changes_removed prep_processor_request_queued
            quit_leading_due_to_disloyal_voter request_commit_queued requests_not_forwarded_to_commit_processor
            response_packet_cache_hits response_packet_cache_misses
            response_packet_get_children_cache_hits response_packet_get_children_cache_misses
            revalidate_count
            skip_learner_request_to_next_processor_count
            stale_replies stale_requests stale_requests_dropped sync_processor_request_queued
            tls_handshake_exceeded unrecoverable_error_count
            """);

    private static final List<String> SUMMARIES = names("""
            commit_commit_proc_req_queued commit_process_time concurrent_request_processing_in_commit_processor
            inflight_diff_count inflight_snap_count learner_request_processor_queue_size
            netty_queued_buffer_capacity pending_session_queue_size proposal_process_time
            read_commit_proc_issued read_commit_proc_req_queued reads_after_write_in_session_queue
            reads_issued_from_session_queue requests_in_session_queue session_queues_drained
            socket_closing_time sync_process_time sync_processor_queue_size
            time_waiting_empty_pool_in_commit_processor_read_ms
            write_batch_time_in_commit_processor write_commit_proc_issued write_commit_proc_req_queued
            """);

    private static final List<String> WITH_QUANTILES = names("""
            close_session_prep_time commit_propagation_latency dead_watchers_cleaner_latency
            local_write_committed_time_ms om_commit_process_time_ms om_proposal_process_time_ms
            prep_processor_queue_time_ms propagation_latency proposal_ack_creation_latency read_commitproc_time_ms
            read_final_proc_time_ms request_throttle_queue_time_ms server_write_committed_time_ms
            sync_processor_queue_flush_time_ms sync_processor_queue_time_ms write_commitproc_time_ms
            write_final_proc_time_ms
            """);

    private UnsupportedMetrics() {}

    static void emit(BiConsumer<String, Object> sink) {
        COUNTERS.forEach(name -> sink.accept(name, new Total(0)));
        sink.accept("outstanding_tls_handshake", 0L);
        SUMMARIES.forEach(name -> sink.accept(name, new Summary(Distribution.EMPTY, Kind.TIMES)));
        WITH_QUANTILES.forEach(name -> sink.accept(name, Summary.withQuantiles(Distribution.EMPTY)));
    }

    private static List<String> names(String text) {
        return List.of(text.strip().split("\\s+", -1));
    }
}
