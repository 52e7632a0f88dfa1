package io.quorate.acceptance.protocol;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// The text around the tables of `docs/protocol.md`, and the reason for each difference.
final class Page {
    static final String OPERATIONS = "Operations";
    static final String CREATE_MODES = "Kinds of znodes";
    static final String WATCHES = "Watches";
    static final String REMOVALS = "Removing watches";
    static final String STATES = "States reported to watchers";
    static final String SCHEMES_IN_ACLS = "Schemes in ACLs";
    static final String SCHEMES_IN_PACKETS = "Schemes of credentials";
    static final String ERRORS = "Errors";

    private static final String INTRODUCTION = """
            # Client protocol

            Quorate supports every operation, watch and error of Apache ZooKeeper 3.10.0. The lists show where both
            servers react alike, and the tables where they differ. `ProtocolTableTest` writes this page.

            Both servers are standalone unless noted, with `extendedTypesEnabled`, `enforceQuota` and
            `extensionOperations`. `yes`: the reply has no error; `closed`: the server closes the connection; `–`: not tested here.
            """;

    private static final Map<String, String> WORDS = Map.of(
            OPERATIONS, "With valid arguments, from a client with permission.",
            CREATE_MODES, "When the znode is deleted, and whether its name gets a number.",
            WATCHES,
                    "The events of one watch while a child `/c` of the watched znode is created, changed and deleted, the"
                            + " znode itself is changed twice and deleted, and comes back.",
            REMOVALS, "Which of the watches above a type removes, and the events that follow.",
            STATES, "Whether ZooKeeper's client reports them.",
            SCHEMES_IN_ACLS, "A valid ACL entry of the scheme, from a client with a digest identity.",
            SCHEMES_IN_PACKETS, "An auth packet with valid credentials.",
            ERRORS, "The reply to a request that provokes the error.");

    private static final String ONLY_CLIENTS = "raised by clients";
    private static final String EXTENSION = "[ClickHouse Keeper's](decisions/extension-operations.md); off by default";
    private static final String NO_SASL = "if configured: [security](security.md)";

    private static final Map<String, Map<String, String>> NOTES = Map.of(
            OPERATIONS,
                    Map.ofEntries(
                            Map.entry("notification", "sent by servers"),
                            Map.entry("error", "in txn logs only"),
                            Map.entry("createSession", "between servers; clients send a handshake"),
                            Map.entry("deleteContainer", "between servers"),
                            Map.entry("check", "in a multi"),
                            Map.entry("sasl", NO_SASL),
                            Map.entry("filteredList", EXTENSION),
                            Map.entry("checkNotExists", EXTENSION),
                            Map.entry("createIfNotExists", EXTENSION),
                            Map.entry("removeRecursive", EXTENSION),
                            Map.entry("checkStat", EXTENSION),
                            Map.entry("tryRemove", EXTENSION),
                            Map.entry("listWithStatsAndData", EXTENSION),
                            Map.entry("listRecursive", EXTENSION)),
            STATES,
                    Map.of(
                            "Unknown", "no longer used by clients",
                            "NoSyncConnected", "no longer used by clients",
                            "ConnectedReadOnly", "with `readonlymode.enabled`, where there is no leader",
                            "Disconnected",
                                    "with Quorate, [not at an election](failover.md#differences-from-zookeeper)",
                            "SaslAuthenticated", NO_SASL),
            SCHEMES_IN_ACLS,
                    Map.of(
                            "key", "a sample of Apache's",
                            "sasl", NO_SASL,
                            "x509", "with TLS for clients"),
            SCHEMES_IN_PACKETS, Map.of("key", "a sample of Apache's"),
            ERRORS,
                    Map.ofEntries(
                            Map.entry("SYSTEMERROR", ONLY_CLIENTS),
                            Map.entry("DATAINCONSISTENCY", ONLY_CLIENTS),
                            Map.entry("CONNECTIONLOSS", ONLY_CLIENTS),
                            Map.entry("OPERATIONTIMEOUT", ONLY_CLIENTS),
                            Map.entry("INVALIDCALLBACK", ONLY_CLIENTS),
                            Map.entry("UNKNOWNSESSION", "between servers"),
                            Map.entry("APIERROR", ONLY_CLIENTS),
                            Map.entry("REQUESTTIMEOUT", ONLY_CLIENTS),
                            Map.entry("RUNTIMEINCONSISTENCY", "for the operations of a multi after the failed one"),
                            Map.entry("SESSIONEXPIRED", "in handshakes, and from leaders"),
                            Map.entry(
                                    "SESSIONMOVED",
                                    "between servers, which close the old connection; Quorate also [logs it](failover.md#differences-from-zookeeper) when a session moves"),
                            Map.entry("NOTREADONLY", "with `readonlymode.enabled`, where there is no leader"),
                            Map.entry("EPHEMERALONLOCALSESSION", "with `localSessionsEnabled`, in an ensemble"),
                            Map.entry("NEWCONFIGNOQUORUM", "with `reconfig`"),
                            Map.entry("RECONFIGINPROGRESS", "with `reconfig`"),
                            Map.entry("SESSIONCLOSEDREQUIRESASLAUTH", "with `enforce.auth.enabled`"),
                            Map.entry(
                                    "THROTTLEDOP",
                                    "needs `request_throttle_max_requests` and `throttled_op_wait_time`")));

    private Page() {}

    static Map<String, String> notes(String title) {
        return NOTES.getOrDefault(title, Map.of());
    }

    static String of(Map<String, List<Row>> tables) {
        StringBuilder page = new StringBuilder(INTRODUCTION);
        tables.forEach((title, rows) -> page.append("\n## " + title + "\n\n" + WORDS.get(title) + "\n\n")
                .append(agreements(rows, notes(title)))
                .append(differences(rows, notes(title))));
        return page.toString();
    }

    /// A list in which features with the same result and note share an item.
    private static String agreements(List<Row> rows, Map<String, String> notes) {
        Map<String, String> namesByResult = new LinkedHashMap<>();
        for (Row row : rows) {
            if (row.apache().equals(row.quorate())) {
                String number = row.number().isEmpty() ? "" : " (" + row.number() + ")";
                String result = row.quorate().replace(row.name() + number, "this error");
                String note = notes.containsKey(row.name()) ? " (" + notes.get(row.name()) + ")" : "";
                namesByResult.merge(result + note, "`" + row.name() + "`" + number, (a, b) -> a + ", " + b);
            }
        }
        return namesByResult.entrySet().stream()
                .map(item -> "- " + item.getValue() + ": " + item.getKey() + "\n")
                .collect(Collectors.joining());
    }

    private static String differences(List<Row> rows, Map<String, String> notes) {
        String lines = rows.stream()
                .filter(row -> !row.apache().equals(row.quorate()))
                .map(row -> row.line(notes.getOrDefault(row.name(), "")) + "\n")
                .collect(Collectors.joining());
        return lines.isEmpty()
                ? ""
                : "\n| | number | ZooKeeper | Quorate | |\n| --- | --- | --- | --- | --- |\n" + lines;
    }
}
