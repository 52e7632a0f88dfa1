package io.quorate.benchmark.ensemble;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ClientTrafficTest {
    @Test
    void countsTheGrowthOfOldConnectionsAndAllOfNewOnes() {
        var before = ClientTraffic.parse("""
                0      20     [::ffff:127.0.0.1]:59572 [::ffff:127.0.0.1]:27805
                \t bbr rto:204 bytes_sent:533 bytes_acked:500 bytes_received:2000 segs_out:17
                0      0      [::ffff:127.0.0.1]:60938 [::ffff:127.0.0.1]:27805
                \t bbr rto:204 bytes_sent:70 bytes_acked:70 bytes_received:90 segs_out:17
                """);
        var after = ClientTraffic.parse("""
                0      0        [::ffff:127.0.0.1]:59572   [::ffff:127.0.0.1]:27805
                \t bbr rto:204 bytes_sent:999 bytes_acked:600 bytes_received:5000000000 segs_out:17
                0      0                 127.0.0.1:40000            127.0.0.1:27806
                \t cubic rto:204 bytes_sent:49 bytes_acked:50 segs_out:3
                """);
        assertThat(after.since(before)).isEqualTo(new ClientTraffic.Bytes(4_999_998_000L, 150));
    }
}
