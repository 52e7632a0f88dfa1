package io.quorate.admin.conditions;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.Fields;
import io.quorate.admin.Json;
import io.quorate.model.Sentence;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ConditionJsonTest {
    private static final Condition OF_A_LATER_RELEASE = new Condition(
            "new_kind",
            Severity.WARNING,
            Sentence.of("%s of %s, 5 %%.", "100 %", Sentence.of("%s days", "3")),
            Sentence.of("Act."),
            Sentence.of("Files: %s.", "/\"a\"%d"),
            1_700_000_000_000L);

    private static String reply(Condition... conditions) {
        return Json.of(new Fields()
                .with(
                        ConditionJson.LIST,
                        List.of(conditions).stream()
                                .map(ConditionJson::translatable)
                                .toList()));
    }

    @Test
    void aReplyKeepsTemplatesAndValues() {
        assertThat(ConditionJson.parse(reply(OF_A_LATER_RELEASE))).contains(List.of(OF_A_LATER_RELEASE));
        assertThat(ConditionJson.parse(reply())).contains(List.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "cond is not executed because it is not in the whitelist.\n", "[]", "{\"conditions\": [1]}"})
    void otherRepliesAreNoList(String reply) {
        assertThat(ConditionJson.parse(reply)).isEmpty();
    }

    @Test
    void aReplyThatIsCutOffIsNoList() {
        String reply = reply(OF_A_LATER_RELEASE);
        for (int length = 0; length < reply.length(); length++) {
            assertThat(ConditionJson.parse(reply.substring(0, length))).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "%999999999s", "%d", "%"})
    void aTemplateThatCannotBeFormattedIsRejected(String text) {
        assertThat(ConditionJson.parse(reply(OF_A_LATER_RELEASE).replace("Act.", text)))
                .isEmpty();
    }
}
