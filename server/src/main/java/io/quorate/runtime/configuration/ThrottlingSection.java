package io.quorate.runtime.configuration;

import io.quorate.replica.NewSessions;
import io.quorate.replica.ServiceSettings;
import io.quorate.runtime.configuration.ServerConfig.ConnectionTokens;
import io.quorate.runtime.configuration.ServerConfig.Throttling;

/// Reads the keys that throttle requests and connections, and warns about those that have no effect here.
record ThrottlingSection(ConfigValues values) {
    Throttling read(ServiceSettings service) throws InvalidConfigException {
        warnAboutIgnored();
        int largest = values.number("largeRequestThreshold");
        return new Throttling(
                values.number("request_throttle_max_requests"),
                values.number("throttled_op_wait_time"),
                largest > 0 ? largest : -1,
                values.number("largeRequestMaxBytes"),
                tokens(service.newSessions() != NewSessions.GLOBAL));
    }

    /// With weights enabled, ZooKeeper measures the bucket's size and fill rate in new global sessions.
    private ConnectionTokens tokens(boolean local) throws InvalidConfigException {
        boolean weighted = values.flag("connection_throttle_weight_enabled");
        int localWeight = values.number("connection_throttle_local_session_weight");
        int globalWeight = Math.max(localWeight, values.number("connection_throttle_global_session_weight"));
        int renewWeight = Math.max(localWeight, values.number("connection_throttle_renew_session_weight"));
        int size = values.number("connection_throttle_tokens");
        int fill = values.number("connection_throttle_fill_count");
        return new ConnectionTokens(
                weighted ? saturatedProduct(size, globalWeight) : size,
                values.number("connection_throttle_fill_time"),
                weighted ? saturatedProduct(fill, globalWeight) : fill,
                values.number("connection_throttle_freeze_time"),
                values.decimal("connection_throttle_drop_increase"),
                values.decimal("connection_throttle_drop_decrease"),
                values.decimal("connection_throttle_decrease_ratio"),
                weighted ? (local ? localWeight : globalWeight) : 1,
                weighted ? renewWeight : 1);
    }

    private static int saturatedProduct(int count, int weight) {
        return (int) Math.min((long) count * weight, Integer.MAX_VALUE);
    }

    private void warnAboutIgnored() throws InvalidConfigException {
        if (values.value("request_throttle_stall_time") != null) {
            values.warn("request_throttle_stall_time has no effect: throttled requests continue as soon as there is"
                    + " capacity.");
        }
        if (!values.flag("request_throttle_drop_stale")) {
            values.warn("request_throttle_drop_stale=false has no effect: throttled requests are always dropped when"
                    + " their connection closes.");
        }
        if (!values.flag("request_stale_connection_check")) {
            values.warn("request_stale_connection_check=false has no effect: a closed connection cannot get a reply.");
        }
        if (values.flag("request_stale_latency_check")) {
            values.warn("request_stale_latency_check=true has no effect: a request is answered or its connection"
                    + " closed; throttled_op_wait_time limits how long it may wait.");
        }
    }
}
