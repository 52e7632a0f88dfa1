package io.quorate.runtime.configuration;

import io.quorate.replica.NewSessions;
import io.quorate.replica.ServiceSettings;
import io.quorate.runtime.configuration.ServerConfig.ConnectionTokens;
import io.quorate.runtime.configuration.ServerConfig.Throttling;

/// Reads the keys that throttle requests and connections, and warns about those that have no effect here.
record ThrottlingSection(ConfigValues values) {
    private static final String TOKENS = "a number of tokens";
    private static final int DEFAULT_LARGE_REQUESTS_BYTES = 100 << 20;

    Throttling read(ServiceSettings service) {
        warnAboutIgnored();
        int largest =
                values.propertyNumber("largeRequestThreshold", -1, Integer.MIN_VALUE, "bytes, or -1 for no limit");
        return new Throttling(
                values.propertyAtLeast(
                        0, "request_throttle_max_requests", 0, "a number of requests, or 0 for no limit"),
                values.propertyAtLeast(0, "throttled_op_wait_time", 0, ConfigValues.MILLIS + ", or 0 for no limit"),
                largest > 0 ? largest : -1,
                values.propertyNumber("largeRequestMaxBytes", DEFAULT_LARGE_REQUESTS_BYTES, 1, "a number of bytes"),
                tokens(service.newSessions() != NewSessions.GLOBAL));
    }

    /// With weights enabled, ZooKeeper measures the bucket's size and fill rate in new global sessions.
    private ConnectionTokens tokens(boolean local) {
        boolean weighted = values.propertyFlag("connection_throttle_weight_enabled", false);
        int localWeight = values.propertyNumber("connection_throttle_local_session_weight", 1, 1, TOKENS);
        int globalWeight =
                Math.max(localWeight, values.propertyNumber("connection_throttle_global_session_weight", 3, 1, TOKENS));
        int renewWeight =
                Math.max(localWeight, values.propertyNumber("connection_throttle_renew_session_weight", 2, 1, TOKENS));
        int size = values.propertyAtLeast(0, "connection_throttle_tokens", 0, TOKENS + ", or 0 for no limit");
        int fill = values.propertyNumber("connection_throttle_fill_count", 1, 1, TOKENS);
        return new ConnectionTokens(
                weighted ? saturatedProduct(size, globalWeight) : size,
                values.propertyNumber("connection_throttle_fill_time", 1, 1, ConfigValues.MILLIS),
                weighted ? saturatedProduct(fill, globalWeight) : fill,
                values.propertyAtLeast(
                        -1, "connection_throttle_freeze_time", -1, ConfigValues.MILLIS + ", or -1 for never"),
                probability("connection_throttle_drop_increase", 0.02),
                probability("connection_throttle_drop_decrease", 0.002),
                probability("connection_throttle_decrease_ratio", 0),
                weighted ? (local ? localWeight : globalWeight) : 1,
                weighted ? renewWeight : 1);
    }

    private static int saturatedProduct(int count, int weight) {
        return (int) Math.min((long) count * weight, Integer.MAX_VALUE);
    }

    private double probability(String key, double defaultValue) {
        return values.propertyDouble(key, defaultValue, value -> value >= 0 && value <= 1, "a number from 0 to 1");
    }

    private void warnAboutIgnored() {
        if (values.property("request_throttle_stall_time") != null) {
            values.warn("request_throttle_stall_time has no effect: throttled requests continue as soon as there is"
                    + " capacity.");
        }
        if (!values.propertyFlag("request_throttle_drop_stale", true)) {
            values.warn("request_throttle_drop_stale=false has no effect: throttled requests are always dropped when"
                    + " their connection closes.");
        }
        if (!values.propertyFlag("request_stale_connection_check", true)) {
            values.warn("request_stale_connection_check=false has no effect: a closed connection cannot get a reply.");
        }
        if (values.propertyFlag("request_stale_latency_check", false)) {
            values.warn("request_stale_latency_check=true has no effect: a request is answered or its connection"
                    + " closed; throttled_op_wait_time limits how long it may wait.");
        }
    }
}
