package io.quorate.acceptance.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.RawSession;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Eventually;
import io.quorate.harness.FourLetterWord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// More clients than the server has file descriptors.
final class DescriptorsTest extends OnTestbed {
    private static final int LIMIT = 256;

    @Test
    void clientsAreRefusedBeforeTheLogHasNoFileLeft() throws Exception {
        Ensemble ensemble = testbed.ensemble(
                1,
                Map.of("maxClientCnxns", "0", "snapCount", "20", "preAllocSize", "64", "4lw.commands.whitelist", "*"));
        Member server = ensemble.member(1);
        Path limits = Files.writeString(testbed.directory().resolve("limits"), "ulimit -n " + LIMIT + "\n");
        // Bash runs this file before the start script.
        server.startWith("BASH_ENV", limits.toString());
        ensemble.awaitServing();
        var client = testbed.closing(StockClient.connect(server));

        List<RawSession> crowd = connectUntilRefused(server);
        assertThat(crowd).hasSizeBetween(LIMIT / 10, LIMIT - LIMIT / 4);
        assertThat(server.lastLines())
                .contains("too few file descriptors", "may have " + LIMIT + " open files (ulimit -n)");
        long before = server.data().logs().size();
        client.create("/a");
        Eventually.holds("the log rolls", () -> {
            client.zk().setData("/a", new byte[10], -1);
            return server.data().logs().size() > before + 2;
        });
        for (RawSession one : crowd) {
            one.close();
        }
        Eventually.passes(
                "mntr is answered again and counts the refused clients",
                () -> assertThat(FourLetterWord.ask(server.clientPort(), "mntr"))
                        .containsPattern("zk_connections_closed_too_few_descriptors\\t[1-9]"));
    }

    private List<RawSession> connectUntilRefused(Member server) {
        var crowd = new ArrayList<RawSession>();
        try {
            while (crowd.size() < LIMIT) {
                crowd.add(testbed.closing(new RawSession(server, StockClient.SESSION_TIMEOUT_MILLIS)));
            }
        } catch (IOException _) {
            // This one was refused.
        }
        return crowd;
    }
}
