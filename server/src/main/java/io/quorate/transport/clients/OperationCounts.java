package io.quorate.transport.clients;

import io.quorate.metrics.Total;
import io.quorate.model.OpCode;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The `op_count_*` metrics, with ZooKeeper's names. Several opcodes can share one metric.
final class OperationCounts {
    private static final String PREFIX = "op_count_";

    private OperationCounts() {}

    /// Returns the metrics in alphabetical order, including those that are 0.
    static Map<String, Total> of(Map<OpCode, Long> done) {
        Map<String, Long> counts = new TreeMap<>();
        Arrays.stream(OpCode.values())
                .filter(op -> name(op) != null)
                .forEach(op -> counts.merge(PREFIX + name(op), done.getOrDefault(op, 0L), Long::sum));
        long all = counts.values().stream().mapToLong(Long::longValue).sum();
        Map<String, Total> totals = new TreeMap<>();
        counts.forEach((name, count) -> totals.put(name, new Total(count)));
        totals.put(PREFIX + "total", new Total(all));
        return totals;
    }

    /// Returns null for operations that ZooKeeper does not count.
    private static @Nullable String name(OpCode op) {
        return switch (op) {
            case ERROR, AUTH, SASL -> null;
            case CREATE, CREATE2, CREATE_CONTAINER, CREATE_TTL, CREATE_IF_NOT_EXISTS -> "create";
            case DELETE, DELETE_CONTAINER, TRY_REMOVE, REMOVE_RECURSIVE -> "delete";
            case GET_CHILDREN, GET_CHILDREN2, FILTERED_LIST, LIST_WITH_STATS_AND_DATA, LIST_RECURSIVE -> "get_children";
            case CHECK, CHECK_NOT_EXISTS, CHECK_STAT -> "check";
            case SET_WATCHES, SET_WATCHES2 -> "set_watches";
            case EXISTS,
                    GET_DATA,
                    SET_DATA,
                    GET_ACL,
                    SET_ACL,
                    SYNC,
                    PING,
                    MULTI,
                    RECONFIG,
                    CHECK_WATCHES,
                    REMOVE_WATCHES,
                    MULTI_READ,
                    GET_EPHEMERALS,
                    GET_ALL_CHILDREN_NUMBER,
                    ADD_WATCH,
                    WHO_AM_I,
                    CREATE_SESSION,
                    CLOSE_SESSION -> op.name().toLowerCase(Locale.ROOT);
        };
    }
}
