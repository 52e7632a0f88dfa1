package io.quorate.admin.conditions;

import static io.quorate.admin.conditions.EnsembleCheckTest.sentences;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.metrics.ClientLoad;
import io.quorate.replica.fairness.ClientRule;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ClientCheckTest {
    private static ClientLoad client(String name, int costMicros, int requests, int watches, int ephemerals) {
        return new ClientLoad(name, costMicros, 0, requests, 0, 0, 0, 0, 1, watches, ephemerals, List.of());
    }

    private static List<String> of(ClientLoad... clients) {
        return sentences(new ClientCheck(() -> List.of(clients)).evaluate());
    }

    @Test
    void theCostCountsAndNotTheNumberOfRequests() {
        assertThat(of(client("ip:a", 90_000, 50, 0, 0), client("ip:b", 10_000, 5_000, 0, 0)))
                .containsExactly(
                        "client_load: Of this server's load, 90 % come from one client, with 50 requests per second."
                                + " Clients: ip:a.");
    }

    @Test
    void twoAmongManyDominateTogether() {
        ClientLoad[] clients = IntStream.of(500, 500, 9_000, 500, 500, 500, 500, 7_000, 500, 500)
                .mapToObj(watches -> client("sasl:" + watches, 0, 0, watches, 0))
                .toArray(ClientLoad[]::new);

        assertThat(of(clients))
                .containsExactly("client_watches: Of this server's 20,000 watches, 80 % belong to 2 clients."
                        + " Clients: sasl:9000, sasl:7000.");
    }

    @Test
    void smallAmountsAndEqualSharesAreNoCondition() {
        assertThat(of(client("a", 5_000, 999, 9_999, 999))).isEmpty();
        assertThat(of(client("a", 90_000, 9_000, 20_000, 0), client("b", 80_000, 9_000, 20_000, 0)))
                .isEmpty();
        assertThat(of(client("a", 0, 0, 0, 1_000), client("b", 0, 0, 0, 1)))
                .singleElement()
                .asString()
                .startsWith("client_ephemerals: Of the 1,001 ");
    }

    @Test
    void theTimeThatASlowServerTakesIsNotTheClientsLoad() {
        assertThat(of(new ClientLoad("a", 400_200, 400_000, 20, 10, 0.5, 900, 900, 1, 0, 0, List.of())))
                .isEmpty();
    }

    @Test
    void onlyRulesThatHoldAClientBackAreConditions() {
        long hour = 3_600_000;
        List<ClientRule> rules = List.of(
                new ClientRule(ClientRule.Action.LIMIT, "sasl:a", 5, hour, 0),
                new ClientRule(ClientRule.Action.LIMIT, "sasl:ended", 5, 0, hour),
                new ClientRule(ClientRule.Action.DRY_RUN, "sasl:counted", 5, 0, 0),
                new ClientRule(ClientRule.Action.REFUSE, "sasl:b", 0, 0, 9 * hour));

        assertThat(sentences(new RuleCheck(() -> rules, () -> Instant.ofEpochMilli(4 * hour)).evaluate()))
                .containsExactly(
                        "client_refused: An operator has refused the connections of one client. The last refusal ends in 5 hours. Clients: sasl:b.",
                        "client_limited: An operator has limited the requests of one client. The oldest limit was set 3 hours ago. Clients: sasl:a.");
    }
}
