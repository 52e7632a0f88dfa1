package io.quorate.admin.jmx;

import io.quorate.admin.AdminOperations;
import io.quorate.admin.Numbers;
import io.quorate.admin.ServerStats;
import io.quorate.metrics.Metric;
import io.quorate.model.HostPort;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.LinkId;
import io.quorate.replica.Status;
import io.quorate.transport.clients.statistics.Connections;
import io.quorate.transport.quorum.PeerSocket;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Builds the bean of a server's current role, and those of its tree and its learners.
record RoleBeans(ServerStats stats) {
    private static final String SNAP_SYNCS = "leader.maxConcurrentSnapSyncs";
    private static final String DIFF_SYNCS = "leader.maxConcurrentDiffSyncs";

    Bean of(ServerState state) {
        return switch (state) {
            case LEADING -> leader();
            case FOLLOWING -> follower();
            case OBSERVING -> connected().ofString("LearnerMaster", () -> ofLeaderSocket(PeerSocket::remoteText));
            case LOOKING -> server();
        };
    }

    /// What all roles have.
    Bean server() {
        Bean bean = new Bean("Client statistics and settings of this server")
                .ofString("Version", stats::version)
                .ofString("StartTime", () -> Numbers.time(stats.roleStartMillis()))
                .ofString("ClientPort", () -> String.valueOf(stats.configured().clientPort()))
                .ofString("SecureClientPort", () -> ofSecurePort(String::valueOf))
                .ofString("SecureClientAddress", () -> ofSecurePort(this::secureAddress));
        addStatistics(bean);
        addSettings(bean);
        return bean;
    }

    private void addStatistics(Bean bean) {
        AdminOperations operations = stats.operations();
        bean.ofLong("MinRequestLatency", () -> clients().latency().minMillis())
                .attribute(
                        "AvgRequestLatency",
                        double.class,
                        () -> Numbers.rounded(clients().latency().averageMillis()))
                .ofLong("MaxRequestLatency", () -> clients().latency().maxMillis())
                .ofLong("PacketsReceived", () -> clients().received())
                .ofLong("PacketsSent", () -> clients().sent())
                .ofLong("OutstandingRequests", () -> clients().outstanding())
                .ofLong("NumAliveConnections", () -> clients().count())
                .ofInt("LastClientResponseSize", () ->
                        (int) clients().responses().last())
                .ofInt("MinClientResponseSize", () ->
                        (int) clients().responses().min())
                .ofInt("MaxClientResponseSize", () ->
                        (int) clients().responses().max())
                .attribute("AuthFailedCount", long.class, () -> counter("auth_failed_count"))
                .attribute("NonMTLSLocalConnCount", long.class, () -> counter("non_mtls_local_conn_count"))
                .attribute("NonMTLSRemoteConnCount", long.class, () -> counter("non_mtls_remote_conn_count"))
                .ofLong(
                        "FsyncThresholdExceedCount",
                        () -> stats.measurements().countOf(Metric.FSYNC_THRESHOLD_EXCEED_COUNT))
                .ofLong("TxnLogElapsedSyncTime", () -> lastMillis(Metric.FSYNCTIME))
                .ofLong("DataDirSize", stats::snapshotBytes)
                .ofLong("LogDirSize", stats::logBytes)
                .operation("resetLatency", operations::resetLatency)
                .operation("resetMaxLatency", operations::resetMaxLatency)
                .operation("resetAuthFailedCount", operations::resetAuthFailures)
                .operation("resetNonMTLSConnCount", operations::resetHandshakesWithoutCertificate)
                .operation("resetFsyncThresholdExceedCount", this::resetSlowFlushes)
                .operation("resetStatistics", () -> {
                    operations.resetPackets();
                    operations.resetLatency();
                    resetSlowFlushes();
                    operations.resetAuthFailures();
                    operations.resetHandshakesWithoutCertificate();
                });
    }

    private void resetSlowFlushes() {
        stats.measurements().resetCount(Metric.FSYNC_THRESHOLD_EXCEED_COUNT);
    }

    private void addSettings(Bean bean) {
        bean.ofInt("TickTime", () -> stats.configured().tickMillis())
                .attribute("MaxCnxns", int.class, () -> stats.setting("maxCnxns"))
                .attribute("JuteMaxBufferSize", int.class, () -> stats.setting("jute.maxbuffer"))
                .attribute("LargeRequestThreshold", int.class, () -> stats.setting("largeRequestThreshold"))
                // This server has only these behaviours, whatever the keys say.
                .ofBoolean("RequestThrottleDropStale", () -> true)
                .ofBoolean("RequestStaleConnectionCheck", () -> true)
                .ofBoolean("RequestStaleLatencyCheck", () -> false);
        addWritable(bean, "MaxClientCnxnsPerHost", int.class, "maxClientCnxns");
        addWritable(bean, "MinSessionTimeout", int.class, "minSessionTimeout");
        addWritable(bean, "MaxSessionTimeout", int.class, "maxSessionTimeout");
        addWritable(bean, "RequestThrottleLimit", int.class, "request_throttle_max_requests");
        addWritable(bean, "ThrottledOpWaitTime", int.class, "throttled_op_wait_time");
        addWritable(bean, "LargeRequestMaxBytes", int.class, "largeRequestMaxBytes");
        addWritable(bean, "ConnectionMaxTokens", int.class, "connection_throttle_tokens");
        addWritable(bean, "ConnectionTokenFillTime", int.class, "connection_throttle_fill_time");
        addWritable(bean, "ConnectionTokenFillCount", int.class, "connection_throttle_fill_count");
        addWritable(bean, "ConnectionFreezeTime", int.class, "connection_throttle_freeze_time");
        addWritable(bean, "ConnectionDropIncrease", double.class, "connection_throttle_drop_increase");
        addWritable(bean, "ConnectionDropDecrease", double.class, "connection_throttle_drop_decrease");
        addWritable(bean, "ConnectionDecreaseRatio", double.class, "connection_throttle_decrease_ratio");
    }

    private void addWritable(Bean bean, String name, Class<?> type, String key) {
        bean.writable(
                name,
                type,
                () -> stats.setting(key),
                value -> stats.operations().set(key, (Number) value));
    }

    private Bean leader() {
        return server().ofString("CurrentZxid", this::zxid)
                .ofLong("ElectionTimeTaken", () -> lastMillis(Metric.ELECTION_TIME))
                .ofInt("LastProposalSize", () -> (int) stats.proposalSizes().last())
                .ofInt("MinProposalSize", () -> (int) stats.proposalSizes().min())
                .ofInt("MaxProposalSize", () -> (int) stats.proposalSizes().max())
                .attribute("MaxConcurrentSnapSyncs", int.class, () -> stats.setting(SNAP_SYNCS))
                .attribute("MaxConcurrentDiffSyncs", int.class, () -> stats.setting(DIFF_SYNCS))
                .query("followerInfo", String.class, () -> followers(true))
                .query("nonVotingFollowerInfo", String.class, () -> followers(false))
                .operation("resetProposalStatistics", stats.operations()::resetProposalSizes);
    }

    private Bean follower() {
        return connected()
                .ofLong("ElectionTimeTaken", () -> lastMillis(Metric.ELECTION_TIME))
                .ofString(
                        "LastQueuedZxid", () -> stats.replication().lastLogged().toString())
                .attribute("MaxConcurrentSnapSyncs", int.class, () -> ofObserverMaster(SNAP_SYNCS))
                .attribute("MaxConcurrentDiffSyncs", int.class, () -> ofObserverMaster(DIFF_SYNCS));
    }

    /// What followers and observers have.
    private Bean connected() {
        return server().ofString("QuorumAddress", () -> ofLeaderSocket(PeerSocket::socketText))
                .ofInt("PendingRevalidationCount", () -> stats.replication().pendingRevalidations());
    }

    Bean learner(PeerSocket socket) {
        return new Bean("The connection of a follower or observer")
                .operation("terminateConnection", () -> stats.operations().terminateLink(socket.link()));
    }

    Bean tree() {
        return new Bean("The znodes")
                .ofInt("NodeCount", () -> stats.status().counts().znodes())
                .ofInt("WatchCount", () -> stats.status().counts().watches())
                .ofString("LastZxid", this::zxid)
                .query(
                        "approximateDataSize",
                        long.class,
                        () -> stats.status().counts().approximateSizeBytes())
                .query(
                        "countEphemerals",
                        int.class,
                        () -> stats.status().counts().ephemerals());
    }

    /// One line for each follower, in ZooKeeper's format.
    private String followers(boolean withVoters) {
        Status status = stats.status();
        Set<LinkId> synced = stats.replication().synchronizedLearners();
        return stats.learnerSockets().stream()
                .filter(socket -> !status.observes(socket.learner())
                        && !status.learners().observing().containsKey(socket.link()))
                .filter(socket -> withVoters || !status.config().isVoter(socket.learner()))
                .map(socket -> "LearnerHandler %s synced?:%b queuedPacketLength:%d\n"
                        .formatted(socket.socketText(), synced.contains(socket.link()), socket.queued()))
                .collect(Collectors.joining());
    }

    private Object ofObserverMaster(String key) {
        return stats.setting("observerMasterPort").equals(0) ? -1 : stats.setting(key);
    }

    private String ofLeaderSocket(Function<PeerSocket, String> text) {
        return stats.leaderSocket().map(text).orElse("Unknown");
    }

    private String ofSecurePort(Function<Integer, String> text) {
        int port = stats.configured().secureClientPort();
        return port < 0 ? "" : text.apply(port);
    }

    private String secureAddress(int port) {
        return new HostPort(stats.setting("secureClientPortAddress").toString(), port).toString();
    }

    /// -1 before the first measurement.
    private long lastMillis(Metric metric) {
        long micros = stats.measurements().lastOf(metric);
        return micros < 0 ? -1 : TimeUnit.MICROSECONDS.toMillis(micros);
    }

    private Connections clients() {
        return stats.connections();
    }

    private Object counter(String name) {
        return clients().counters().getOrDefault(name, 0L);
    }

    private String zxid() {
        return stats.status().zxid().toString();
    }
}
