package io.quorate.runtime.configuration;

import io.quorate.runtime.configuration.ServerConfig.Clients;
import io.quorate.runtime.configuration.ServerConfig.ConnectionTokens;
import io.quorate.runtime.configuration.ServerConfig.Throttling;
import io.quorate.runtime.configuration.ServerConfig.Timing;
import java.util.Objects;
import java.util.function.Function;

/// Reads and changes single values of a configuration by their keys, for JMX.
public record SettingsInEffect(ServerConfig config) {
    private static final String MIN_TIMEOUT = "minSessionTimeout";
    private static final String MAX_TIMEOUT = "maxSessionTimeout";
    private static final String ALL_ADDRESSES = "0.0.0.0";

    /// The tokens of the connection throttle include their weights, as in ZooKeeper's beans.
    public Object get(String key) {
        Clients clients = config.clients();
        Throttling throttling = clients.throttling();
        ConnectionTokens tokens = throttling.connectionTokens();
        ServerConfig.ClientTls clientTls = config.clientTls();
        ServerConfig.PeerTls peerTls = config.peerTls();
        return switch (key) {
            case "initLimit" -> config.timing().initLimitTicks();
            case "syncLimit" -> config.timing().syncLimitTicks();
            case MIN_TIMEOUT -> config.timing().minSessionTimeoutMillis();
            case MAX_TIMEOUT -> config.timing().maxSessionTimeoutMillis();
            case "clientPortAddress" -> Objects.requireNonNullElse(clients.host(), ALL_ADDRESSES);
            case "secureClientPortAddress" ->
                Objects.requireNonNullElse(clientTls == null ? null : clientTls.host(), ALL_ADDRESSES);
            case "maxClientCnxns" -> clients.maxPerAddress();
            case "maxCnxns" -> clients.maxConnections();
            case "jute.maxbuffer" -> clients.maxFrameBytes();
            case "request_throttle_max_requests" -> throttling.maxRequests();
            case "throttled_op_wait_time" -> throttling.maxWaitMillis();
            case "largeRequestThreshold" -> throttling.largeRequestBytes();
            case "largeRequestMaxBytes" -> throttling.largeRequestsBytes();
            case "connection_throttle_tokens" -> tokens.size();
            case "connection_throttle_fill_time" -> tokens.fillMillis();
            case "connection_throttle_fill_count" -> tokens.fillCount();
            case "connection_throttle_freeze_time" -> tokens.freezeMillis();
            case "connection_throttle_drop_increase" -> tokens.dropIncrease();
            case "connection_throttle_drop_decrease" -> tokens.dropDecrease();
            case "connection_throttle_decrease_ratio" -> tokens.decreaseRatio();
            case "sslQuorum" -> peerTls != null && peerTls.encrypted();
            case "portUnification" -> peerTls != null && peerTls.unified();
            case "digest.enabled" -> config.znodes().writes().digests();
            case "observerMasterPort" -> config.membership().observerMasterPort();
            case "observer.election.DelayMs" ->
                (long) config.membership().settings().observers().delayMillis();
            case "leader.maxConcurrentSnapSyncs" ->
                config.peers().limits().syncs().snapshots();
            case "leader.maxConcurrentDiffSyncs" ->
                config.peers().limits().syncs().differences();
            default -> throw new IllegalArgumentException("JMX does not show " + key);
        };
    }

    /// Returns the configuration with another value for a session timeout or a limit of the client port. As in
    /// ZooKeeper, the minimum timeout may exceed the maximum, so that both can be changed in any order.
    ///
    /// @throws IllegalArgumentException if zoo.cfg could not have the value
    public ServerConfig with(String key, Number value) {
        Number checked = checked(key, value);
        Function<String, Number> values = name -> name.equals(key) ? checked : (Number) get(name);
        Timing timing = config.timing();
        return new ServerConfig(
                config.file(),
                config.membership(),
                new Timing(
                        timing.tickMillis(),
                        values.apply(MIN_TIMEOUT).intValue(),
                        values.apply(MAX_TIMEOUT).intValue(),
                        timing.initLimitTicks(),
                        timing.syncLimitTicks()),
                config.peers(),
                config.failover(),
                config.selfManagement(),
                clients(values),
                config.clientTls(),
                config.peerTls(),
                config.clientSasl(),
                config.peerSasl(),
                config.directories(),
                config.storage(),
                config.auth(),
                config.znodes(),
                config.fourLetterWords(),
                config.admin(),
                config.monitoring(),
                config.warnings());
    }

    private Number checked(String key, Number value) {
        Key declared = KnownKeys.declared(key);
        boolean isTimeout = key.equals(MIN_TIMEOUT) || key.equals(MAX_TIMEOUT);
        if (isTimeout && value.intValue() == -1) {
            int ticks = key.equals(MIN_TIMEOUT) ? ConfigReader.MIN_TIMEOUT_TICKS : ConfigReader.MAX_TIMEOUT_TICKS;
            return config.timing().tickMillis() * ticks;
        }
        if (key.equals(MIN_TIMEOUT)) {
            // A client interprets a timeout of 0 as an expired session.
            return Math.max(1, value.intValue());
        }
        double min = isTimeout ? 1 : (double) declared.min();
        if (!(value.doubleValue() >= min && value.doubleValue() <= (double) declared.max())) {
            throw new IllegalArgumentException(ConfigValues.invalidValue(key, value.toString()));
        }
        if (declared.type() == Key.Type.DECIMAL) {
            return value;
        }
        return declared.raised(value.longValue());
    }

    private Clients clients(Function<String, Number> values) {
        Clients clients = config.clients();
        ConnectionTokens tokens = clients.throttling().connectionTokens();
        return new Clients(
                clients.host(),
                clients.port(),
                clients.backlog(),
                values.apply("maxClientCnxns").intValue(),
                clients.maxConnections(),
                clients.maxFrameBytes(),
                clients.outstandingLimit(),
                clients.handshakeTimeoutMillis(),
                clients.slowRequestMillis(),
                new Throttling(
                        values.apply("request_throttle_max_requests").intValue(),
                        values.apply("throttled_op_wait_time").intValue(),
                        clients.throttling().largeRequestBytes(),
                        values.apply("largeRequestMaxBytes").intValue(),
                        new ConnectionTokens(
                                values.apply("connection_throttle_tokens").intValue(),
                                values.apply("connection_throttle_fill_time").intValue(),
                                values.apply("connection_throttle_fill_count").intValue(),
                                values.apply("connection_throttle_freeze_time").intValue(),
                                values.apply("connection_throttle_drop_increase")
                                        .doubleValue(),
                                values.apply("connection_throttle_drop_decrease")
                                        .doubleValue(),
                                values.apply("connection_throttle_decrease_ratio")
                                        .doubleValue(),
                                tokens.forNewSession(),
                                tokens.forResumedSession())));
    }
}
