package io.quorate.acceptance.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.data.Stat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// One znode is overwritten with large values many times: the tree is small, but the recent txns are large.
final class LargeValuesTest extends OnTestbed {
    @Test
    void aServerStartsAgainAfterMoreLargeWritesThanItsHeapHolds() throws Exception {
        writeAndRestart(1, "96", 120, 1_000_000);
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({"1, 1000, 520, 1000000", "3, 256, 520, 300000"})
    void serversStartAgainAfter500LargeWrites(int servers, String heapMib, int writes, int bytes) throws Exception {
        writeAndRestart(servers, heapMib, writes, bytes);
    }

    private void writeAndRestart(int servers, String heapMib, int writes, int bytes) throws Exception {
        Ensemble ensemble = testbed.ensemble(servers, Map.of());
        ensemble.members().forEach(member -> member.setEnvironment("ZK_SERVER_HEAP", heapMib));
        ensemble.start();
        try (StockClient client = StockClient.connect(ensemble)) {
            client.create("/large");
            for (int i = 0; i < writes; i++) {
                client.zk().setData("/large", new byte[bytes], i);
            }
        }
        ensemble.killAll();
        ensemble.start();
        for (Member member : ensemble.members()) {
            try (StockClient client = StockClient.connect(List.of(member))) {
                Stat stat = new Stat();
                assertThat(client.zk().getData("/large", false, stat)).hasSize(bytes);
                assertThat(stat.getVersion()).isEqualTo(writes);
            }
        }
    }
}
