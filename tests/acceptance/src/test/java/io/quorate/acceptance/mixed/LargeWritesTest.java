package io.quorate.acceptance.mixed;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// `jute.maxbuffer` in `zoo.cfg`, which ZooKeeper ignores, or as a system property, which both read. A server that
/// cannot read a txn could never rejoin.
final class LargeWritesTest extends OnTestbed {
    private static final int LARGE = 3 << 20;

    private Ensemble byFile(Flavor... flavors) {
        return testbed.ensemble(List.of(flavors), Map.of("jute.maxbuffer", "4194304"));
    }

    private static void write(Member member, String path, int bytes) throws Exception {
        try (StockClient client = StockClient.connect(member)) {
            client.create(path, new byte[bytes]);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"QUORATE", "APACHE"})
    void aWriteTooLargeForAZooKeeperIsRejected(Flavor leader) throws Exception {
        Ensemble ensemble = byFile(leader.other(), leader, QUORATE).startLedBy(2);
        for (Member member : ensemble.members()) {
            if (member.flavor() == QUORATE) {
                assertThatThrownBy(() -> write(member, "/large", LARGE))
                        .isInstanceOf(KeeperException.MarshallingErrorException.class);
            }
        }
        write(ensemble.member(1), "/small", 1);
        Agreement.awaitOnAllServers(ensemble, "/small");
        assertThat(ensemble.leader().id()).isEqualTo(2);
    }

    @Test
    void aLargeWriteIsAcceptedIfAllServersHaveTheProperty() throws Exception {
        Ensemble ensemble = testbed.ensemble(List.of(APACHE, QUORATE, QUORATE), Map.of());
        ensemble.members().forEach(member -> member.setProperty("jute.maxbuffer", "4194304"));
        write(ensemble.startLedBy(2).member(3), "/large", LARGE);
        Agreement.awaitOnAllServers(ensemble, "/large");
    }

    @Test
    void aLargeWriteIsAcceptedWhileAQuorateServerIsDown() throws Exception {
        Ensemble ensemble = byFile(QUORATE, QUORATE, QUORATE).start();
        ensemble.member(1).stop();
        write(ensemble.leader(), "/first", LARGE);
        for (int id = 2; id <= 3; id++) {
            ensemble.member(id).stop();
            ensemble.member(id).start();
            ensemble.awaitServing();
        }
        write(ensemble.member(2), "/second", LARGE);
        ensemble.start();
        Agreement.awaitOnAllServers(ensemble, "/second");
    }
}
