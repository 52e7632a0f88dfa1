package io.quorate.acceptance.life;

import static io.quorate.acceptance.harness.Histories.assertKeeps;
import static io.quorate.acceptance.harness.Histories.assertServe;
import static io.quorate.acceptance.harness.Histories.awaitWaiting;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.Programs;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.harness.Command;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// One server grows to three, but clients have written to the two new servers before it joins them.
final class RejoinTest extends OnTestbed {
    @Test
    void theToolsNameTheCommandAndBothSidesAndTheCommandKeepsTheFiles() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Flavor.QUORATE, Map.of("preAllocSize", "64"));
        Member waiting = ensemble.member(1);
        meet(ensemble);

        for (String tool : List.of("status", "doctor")) {
            Command.Outcome shown = testbed.quorate(tool, "--server", ensemble.connectString());
            assertThat((shown.out() + shown.err()).replaceAll("\\s+", " "))
                    .as(tool)
                    .contains("run quorate rejoin 1.")
                    .containsPattern("The served data, on servers 2, 3: 6 znodes, last write at \\S+ \\(zxid 0x1")
                    .containsPattern("The data that waits on server 1: 7 znodes, last write at \\S+ \\(zxid 0x");
        }
        assertThat(waiting.log()).content().contains("run quorate rejoin 1.");

        assertThat(testbed.quorate("rejoin", 1, "--config", waiting.config(), "--yes")
                        .succeeded())
                .contains("Server 1 serves the ensemble's data.");

        assertServe(ensemble.members(), "together");
        assertKeeps(waiting, "/alone/child");
        assertThat(waiting.ask("cond")).doesNotContain("quorate rejoin", "writes_lost");
    }

    @Test
    @Tag("long")
    void theConsoleShowsBothSidesAndEndsTheWait() throws Exception {
        Ensemble ensemble = testbed.ensemble(
                3,
                Flavor.QUORATE,
                Map.of("preAllocSize", "64", "admin.enableServer", "true", "console.changes", "true"));
        Member waiting = ensemble.member(1);
        meet(ensemble);
        String token =
                Files.readString(waiting.dataDirectory().resolve("admin.token")).strip();

        Command browser = Programs.scriptInNode("browser", "rejoin.js", Integer.toString(waiting.adminPort()), token);

        assertThat(browser.run().succeeded()).contains("The served data", "6 znodes", "7 znodes", "replaced-*");
        assertServe(ensemble.members(), "together");
        assertKeeps(waiting, "/alone/child");
    }

    private static void meet(Ensemble ensemble) throws Exception {
        Member waiting = ensemble.member(1);
        String asMember = Files.readString(waiting.config());
        Files.writeString(waiting.config(), asMember.replaceAll("(?m)^server\\..*", ""));
        ensemble.members().forEach(Member::start);
        StockClient.createThrough(waiting, "/alone");
        StockClient.createThrough(waiting, "/alone/child");
        StockClient.createThrough(ensemble.member(2), "/together");
        waiting.stop();
        Files.writeString(waiting.config(), asMember);

        waiting.start();

        awaitWaiting(waiting, "run quorate rejoin 1.");
    }
}
