package io.quorate.admin.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.FixedSubject;
import org.junit.jupiter.api.Test;

final class HealthTest {
    @Test
    void aServerAloneIsWell() {
        Health health = new Health(new FixedSubject(FixedSubject.ALONE));
        assertThat(health.isAlive()).isTrue();
        assertThat(health.isReady()).isTrue();
        assertThat(health.report()).contains("\"status\" : \"ok\"", "\"problems\" : [ ]");
    }

    @Test
    void whoLooksForALeaderIsAliveButNotReady() {
        Health health = new Health(new FixedSubject(FixedSubject.LOOKING));
        assertThat(health.isAlive()).isTrue();
        assertThat(health.isReady()).isFalse();
        assertThat(health.report()).contains("\"status\" : \"not serving\"", "this server is in the election phase.");
    }

    @Test
    void withoutALeaderClientsCanOnlyRead() {
        assertThat(new Health(new FixedSubject(FixedSubject.IN_THE_DARK)).report())
                .contains("\"status\" : \"not serving\"", "There is no leader, so clients can only read.");
    }
}
