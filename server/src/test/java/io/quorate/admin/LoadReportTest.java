package io.quorate.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.metrics.ClientLoad;
import io.quorate.metrics.MergedPathStats;
import io.quorate.replica.fairness.ClientRule;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class LoadReportTest {
    private final ServerStats stats = new FixedServerStats(FixedServerStats.LEADER);
    private final ClientRule rule = new ClientRule(ClientRule.Action.DRY_RUN, "digest:app25", 10, 1, 2);

    @Test
    void cheapClientsAreSummedUnlessTheyLeakOrHaveARule() {
        List<ClientLoad> top = LoadReport.top(stats.clientLoads(), Set.of(rule));

        assertThat(top)
                .extracting(ClientLoad::client)
                .endsWith("digest:app19", "digest:app25", "digest:app29", "others");
        assertThat(top.getLast().sessions()).isEqualTo(8);
        assertThat(top.getLast().subtrees()).containsExactly(new MergedPathStats.PathRate("/app", 16));
    }

    @Test
    void aReplyIsReadAsItWasWritten() {
        var report = new LoadReport(
                2, List.of(new LoadReport.Member(1, "zk1", "", "zk1:2281")), stats.clientLoads(), Map.of(rule, 7L));
        String reply = Json.of(report.fields());

        assertThat(LoadReport.parse(reply)).contains(report);
        assertThat(List.of("", "{}", "load is not executed", reply.substring(0, 500)))
                .allMatch(other -> LoadReport.parse(other).isEmpty());
    }
}
