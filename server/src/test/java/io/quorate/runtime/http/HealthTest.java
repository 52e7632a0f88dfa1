package io.quorate.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.FixedServerStats;
import org.junit.jupiter.api.Test;

final class HealthTest {
    @Test
    void standaloneServerIsHealthy() {
        Health health = new Health(new FixedServerStats(FixedServerStats.STANDALONE));
        assertThat(health.isAlive()).isTrue();
        assertThat(health.isReady()).isTrue();
        assertThat(health.report(true, true)).contains("\"status\" : \"ok\"", "\"problems\" : [ ]");
    }

    @Test
    void lookingServerIsAliveButNotReady() {
        Health health = new Health(new FixedServerStats(FixedServerStats.LOOKING));
        assertThat(health.isAlive()).isTrue();
        assertThat(health.isReady()).isFalse();
        assertThat(health.report(true, true))
                .contains("\"status\" : \"not serving\"", "this server is in the election phase.");
    }

    @Test
    void stoppingServerIsAliveButNotReady() {
        Health health = new Health(new FixedServerStats(FixedServerStats.STANDALONE).stopping());
        assertThat(health.isAlive()).isTrue();
        assertThat(health.isReady()).isFalse();
        assertThat(health.report(true, true)).contains("The server is stopping.");
    }

    @Test
    void withoutALeaderClientsCanOnlyRead() {
        assertThat(new Health(new FixedServerStats(FixedServerStats.IN_THE_DARK)).report(true, true))
                .contains("\"status\" : \"not serving\"", "There is no leader, so clients can only read.");
    }
}
