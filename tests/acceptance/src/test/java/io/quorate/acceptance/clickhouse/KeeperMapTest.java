package io.quorate.acceptance.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.InteractiveProcess;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.Programs;
import io.quorate.acceptance.harness.StockClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// ClickHouse's table engine KeeperMap, which keeps each row in a znode.
@Tag("long")
@EnabledOnOs(value = OS.LINUX, architectures = "amd64", disabledReason = "the lock file has only this platform")
final class KeeperMapTest extends OnTestbed {
    private static final String ROWS = "rows: ";
    private static final String CREATE =
            "CREATE TABLE pairs (key UInt32, value UInt32) ENGINE = KeeperMap('/pairs') PRIMARY KEY key";
    private static final String TOTALS = "SELECT count(), sum(value) FROM pairs";

    @ParameterizedTest(name = "extensionOperations={0}")
    @ValueSource(booleans = {true, false})
    void twoInstancesShareATableThroughAChangeOfLeader(boolean extensions) throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Map.of("extensionOperations", Boolean.toString(extensions)))
                .startLedBy(3);
        InteractiveProcess first = clickHouseAt(ensemble.member(1));
        InteractiveProcess second = clickHouseAt(ensemble.member(2));
        assertThat(query(first, "SELECT version()")).startsWith("26.7.");
        execute(first, CREATE);
        execute(first, "INSERT INTO pairs SELECT number, 1 FROM numbers(1000)");

        execute(second, CREATE);
        assertThat(query(second, TOTALS)).isEqualTo("1000 1000");
        assertThat(query(second, "SELECT * FROM pairs WHERE key IN (7, 5000)")).isEqualTo("7 1");
        assertThat(query(second, "SELECT sum(value) > 0 FROM system.events WHERE event = 'ZooKeeperMultiRead'"))
                .as("ClickHouse batches its reads only if it has found the feature flags")
                .isEqualTo(extensions ? "1" : "0");
        assertThat(reply(second, "INSERT INTO pairs SETTINGS keeper_map_strict_mode = 1 VALUES (7, 2)"))
                .contains("Node exists");

        ensemble.member(3).stop();
        ensemble.awaitServing();
        execute(second, "ALTER TABLE pairs UPDATE value = 3 WHERE key < 100");
        execute(second, "DELETE FROM pairs WHERE key >= 500");
        execute(first, "INSERT INTO pairs VALUES (5000, 1)");
        assertThat(query(first, TOTALS)).isEqualTo("501 701");

        execute(first, "TRUNCATE TABLE pairs");
        assertThat(query(first, TOTALS)).isEqualTo("0 0");
        execute(first, "DROP TABLE pairs SYNC");
        execute(second, "DROP TABLE pairs SYNC");
        try (StockClient client = StockClient.connect(ensemble.member(2))) {
            assertThat(client.zk().getChildren("/tables", false)).isEmpty();
        }
    }

    private InteractiveProcess clickHouseAt(Member member) throws IOException {
        Path home = Files.createDirectory(testbed.directory().toAbsolutePath().resolve("clickhouse-" + member.id()));
        Path config = Files.writeString(home.resolve("config.xml"), """
                <clickhouse>
                  <zookeeper><node><host>127.0.0.1</host><port>%d</port></node></zookeeper>
                  <keeper_map_path_prefix>/tables</keeper_map_path_prefix>
                  <send_crash_reports><enabled>false</enabled></send_crash_reports>
                </clickhouse>
                """.formatted(member.clientPort()));
        return testbed.closing(InteractiveProcess.with(
                Programs.inNode("clickhouse", home.resolve("data").toString(), config.toString()), home));
    }

    private static String reply(InteractiveProcess clickHouse, String statement) {
        clickHouse.send(statement);
        return clickHouse.next().orElseThrow();
    }

    private static String query(InteractiveProcess clickHouse, String statement) {
        String reply = reply(clickHouse, statement);
        assertThat(reply).as(statement).startsWith(ROWS);
        return reply.substring(ROWS.length());
    }

    private static void execute(InteractiveProcess clickHouse, String statement) {
        assertThat(query(clickHouse, statement)).as(statement).isEmpty();
    }
}
