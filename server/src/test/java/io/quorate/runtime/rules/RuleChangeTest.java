package io.quorate.runtime.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.replica.fairness.ClientRule;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class RuleChangeTest {
    private static RuleChange parse(String query) throws RuleException {
        return RuleChange.parse(Stream.of(("action=" + query).split("&"))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
    }

    private static List<ClientRule> after(String... queries) throws RuleException {
        List<ClientRule> rules = List.of();
        for (String query : queries) {
            rules = parse(query + "&client=sasl:a").applyTo(rules, 1000);
        }
        return rules;
    }

    @Test
    void addressesGetTheSpellingOfTheServer() throws RuleException {
        for (String text : List.of("10.0.0.7", "ip:10.0.0.7", "::ffff:10.0.0.7")) {
            assertThat(parse("close&client=" + text).client()).isEqualTo("ip:10.0.0.7");
        }
        for (String text : List.of("FE80::1", "[fe80::1]", "ip:fe80::1%eth0")) {
            assertThat(parse("close&client=" + text).client()).isEqualTo("ip:fe80:0:0:0:0:0:0:1");
        }
        assertThat(parse("close&client=x509:CN=a b,O=c").client()).isEqualTo("x509:CN=a b,O=c");
    }

    @Test
    void impossibleNamesAndParametersAreRejected() {
        for (String name : List.of(
                "",
                "others",
                "7",
                "10.7",
                "10.0.0.256",
                "10.0.0.7:5000",
                "ip:10.0.0.0/8",
                "ip:localhost",
                "sasl:a\nb",
                "digest:a:secret",
                "sasl:" + "a".repeat(200))) {
            assertThatThrownBy(() -> parse("close&client=" + name), "%s", name)
                    .isInstanceOf(RuleException.class)
                    .hasMessageNotContaining("secret");
        }
        for (String query :
                List.of("ban", "limit", "limit&rate=0", "limit&rate=1&second=5", "refuse", "undo&only=close")) {
            assertThatThrownBy(() -> parse(query + "&client=sasl:a"), "%s", query)
                    .isInstanceOf(RuleException.class);
        }
    }

    @Test
    void aLimitReplacesADryRunButNotTheReverse() throws RuleException {
        assertThat(after("limit&rate=1", "dry_run&rate=2", "limit&rate=3"))
                .extracting(ClientRule::perSecond)
                .containsExactly(3);
        assertThat(after("limit&rate=1", "dry_run&rate=2", "dry_run&rate=3"))
                .extracting(ClientRule::perSecond)
                .containsExactly(1, 3);
    }

    @Test
    void undoRemovesOneRuleOrAllButAClose() throws RuleException {
        assertThat(after("limit&rate=1", "dry_run&rate=2", "undo&only=dry-run")).isEqualTo(after("limit&rate=1"));
        assertThat(after("limit&rate=1", "close", "refuse&seconds=5", "undo")).isEqualTo(after("close"));
        assertThatThrownBy(() -> after("undo")).hasMessageContaining("no such rule");
    }

    @Test
    void onlyRulesThatHaveNotEndedCountForTheMaximum() throws RuleException {
        List<ClientRule> full = Collections.nCopies(
                ClientRule.MAX_RULES, after("refuse&seconds=5").getFirst());
        RuleChange more = parse("close&client=sasl:b");

        assertThatThrownBy(() -> more.applyTo(full, 5999)).hasMessageContaining("1000 rules");
        assertThat(more.applyTo(full, 6000)).hasSize(1);
    }
}
