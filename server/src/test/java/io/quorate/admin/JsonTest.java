package io.quorate.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Reading the fields of a request or reply.
final class JsonTest {
    private static Map<String, String> fields(String json) throws IOException {
        return Json.fields(json.replace('\'', '"').getBytes(UTF_8));
    }

    @Test
    void onlyTopLevelNumbersAndStringsHaveText() throws IOException {
        assertThat(fields("{'a': 1, 'b': '2', 'c': null, 'd': {'b': 3}, 'e': [4], 'f': true, 'a': 5.5}"))
                .isEqualTo(Map.of("a", "5.5", "b", "2", "c", "", "d", "", "e", "", "f", ""));
    }

    @Test
    void onlyAnObjectHasFields() throws IOException {
        assertThat(fields("")).isEmpty();
        assertThat(fields("[100]")).isEmpty();
    }

    @Test
    void invalidJsonIsRejected() {
        assertThatIOException().isThrownBy(() -> fields("{"));
        assertThatIOException().isThrownBy(() -> fields("{'a':"));
    }
}
