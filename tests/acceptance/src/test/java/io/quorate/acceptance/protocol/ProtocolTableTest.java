package io.quorate.acceptance.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Testbed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// `docs/protocol.md` matches the behavior of both servers. `-Dprotocol.write=true` writes the page.
final class ProtocolTableTest {
    private static final Path PAGE = Archive.CHECKOUT.resolve("docs/protocol.md");

    private static final Map<String, String> SETTINGS = Map.of(
            "extendedTypesEnabled",
            "true",
            "enforceQuota",
            "true",
            "znode.container.checkIntervalMs",
            "200",
            "extensionOperations",
            "true",
            "ensembleAuthName",
            "blue");

    @RegisterExtension
    final Testbed testbed = new Testbed();

    private ServerPair pair() throws Exception {
        Map<String, String> providers = Schemes.providers();
        Map<String, String> apaches = new HashMap<>(SETTINGS);
        providers.forEach((scheme, type) -> apaches.put("authProvider." + scheme, type));
        Map<String, String> ours = new HashMap<>(SETTINGS);
        for (String scheme : List.of("digest", "ip", "ensemble")) {
            ours.put("authProvider." + scheme, String.valueOf(providers.get(scheme)));
        }
        return pair(apaches, ours);
    }

    private ServerPair enforcingAuth() {
        Map<String, String> settings = Map.of("enforce.auth.enabled", "true", "enforce.auth.schemes", "digest");
        return pair(settings, settings);
    }

    private ServerPair pair(Map<String, String> apaches, Map<String, String> ours) {
        return new ServerPair(testbed.standalone(Flavor.APACHE, apaches), testbed.standalone(Flavor.QUORATE, ours));
    }

    @Test
    void thePageMatchesBothServers() throws Exception {
        Map<String, List<Row>> tables = tables(pair(), enforcingAuth(), EnsembleRows.of(testbed));
        String page = Page.of(tables);
        if (Boolean.getBoolean("protocol.write")) {
            Files.writeString(PAGE, page);
        }
        assertThat(differingLines(Files.readString(PAGE), page))
                .as("lines that are not what is seen; -Dprotocol.write=true writes the page")
                .isEmpty();
        assertThat(unexplained(tables))
                .as("what differs, or is not tried, has a note in Page")
                .isEmpty();
        for (EventType type : EventType.values()) {
            // None is for states, which have a table of their own.
            assertThat(type == EventType.None || page.contains(type.name()))
                    .as("%s is there", type)
                    .isTrue();
        }
    }

    /// The differing lines: `-` for the file, `+` for the observed behavior.
    private static List<String> differingLines(String written, String seen) {
        List<String> lines = new ArrayList<>();
        written.lines()
                .filter(line -> seen.lines().noneMatch(line::equals))
                .map("- "::concat)
                .forEach(lines::add);
        seen.lines()
                .filter(line -> written.lines().noneMatch(line::equals))
                .map("+ "::concat)
                .forEach(lines::add);
        return lines;
    }

    private static Map<String, List<Row>> tables(ServerPair pair, ServerPair enforcingAuth, EnsembleRows left)
            throws Exception {
        Map<String, List<Row>> tables = new LinkedHashMap<>();
        tables.put(Page.OPERATIONS, Operations.rows(pair));
        tables.put(Page.CREATE_MODES, CreateModes.rows(pair));
        tables.put(Page.WATCHES, WatchKinds.rows(pair));
        tables.put(Page.REMOVALS, WatchKinds.removals(pair));
        tables.put(Page.STATES, States.rows(pair, left));
        tables.put(Page.SCHEMES_IN_ACLS, Schemes.inAcls(pair));
        tables.put(Page.SCHEMES_IN_PACKETS, Schemes.inPackets(pair));
        tables.put(Page.ERRORS, Errors.rows(pair, enforcingAuth, left));
        tables.replaceAll((title, rows) ->
                rows.stream().map(row -> row.with(Page.notes(title))).toList());
        return tables;
    }

    private static List<String> unexplained(Map<String, List<Row>> tables) {
        List<String> found = new ArrayList<>();
        tables.forEach((title, rows) -> {
            Set<String> noted = new HashSet<>(Page.notes(title).keySet());
            for (Row row : rows) {
                boolean plain = row.agrees() && !row.apache().equals(Row.NOT_TRIED);
                if (!plain && row.note().isEmpty()) {
                    found.add(title + ": " + row.line());
                }
                noted.remove(row.name());
            }
            noted.forEach(name -> found.add(title + ": a note on " + name + ", which there is not"));
        });
        return found;
    }
}
