package io.quorate.harness;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class EventuallyTest {
    @Test
    void aTimeoutHasTheLastAssertionInItsOnlyLine() {
        assertThatThrownBy(() -> Eventually.holds("a reply", Duration.ZERO, () -> {
                    assertThat(503).as("no\nleader").isEqualTo(200);
                    return true;
                }))
                .hasMessage("timed out after 0 s waiting for: a reply; last: [no leader] expected: 200 but was: 503");
    }

    @Test
    void aTimeoutNamesTheLastExceptionAndItsCause() {
        assertThatThrownBy(() -> Eventually.holds("a reply", Duration.ZERO, () -> {
                    throw new IOException("no reply", new ConnectException());
                }))
                .hasMessageEndingWith("last: java.io.IOException: no reply; caused by java.net.ConnectException");
    }

    @Test
    void aLongMessageKeepsItsStartAndItsEnd() {
        assertThat(Failures.brief("start " + "line\n".repeat(1000) + "end"))
                .startsWith("start line")
                .endsWith("line end")
                .hasSizeLessThan(500);
    }
}
