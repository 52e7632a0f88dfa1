package io.quorate.console;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PercentEncodingTest {
    @ParameterizedTest
    @CsvSource({"dubbo%3A%2F%2Fa, dubbo://a", "%E4%B8%AD+x, 中+x", "%2541, %41", "a%zz, a%zz", "/100%/a%3Db, /100%/a=b"})
    void eachWellFormedNameIsDecodedOnce(String stored, String shown) {
        assertThat(PercentEncoding.decode(stored)).isEqualTo(shown);
    }
}
