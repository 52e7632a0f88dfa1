package io.quorate.acceptance.healing;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.APACHE_3_4;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.ApacheReader;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.FileFault;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.acceptance.harness.Variants;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// One of five voters is down, and another is emptied. The leader commits an error txn before it admits that server.
final class AbsentVoterTest extends OnTestbed {
    static List<Flavor> zooKeepers() {
        return Variants.of(List.of(APACHE), List.copyOf(EnumSet.complementOf(EnumSet.of(QUORATE, APACHE, APACHE_3_4))));
    }

    /// The txn has no quorum without the ZooKeeper follower.
    @ParameterizedTest
    @MethodSource("zooKeepers")
    @Tag("long")
    void aZooKeeperFollowerCommitsTheTxnOfAnAdmission(Flavor flavor) throws Exception {
        // An election on a busy machine could make ZooKeeper the leader.
        Ensemble ensemble = testbed.ensemble(
                List.of(QUORATE, flavor, QUORATE, QUORATE, QUORATE), Map.of("leaderTimeoutMillis", "0"));
        Member emptied = ensemble.member(4);
        Member zooKeeper = ensemble.member(2);
        zooKeeper.configure("admin.enableServer=false");
        ensemble.startLedBy(3);
        StockClient.createThrough(ensemble.member(3), "/kept");
        long before = zxidOf(ensemble.member(3));
        ensemble.member(5).stop();
        emptied.stop();
        var _ = FileFault.EMPTY_DIRECTORY.applyTo(emptied.data(), emptied.data());
        emptied.configure("db.autocreate=false");

        emptied.start();
        ensemble.awaitServing();

        assertThat(zxidOf(emptied)).isEqualTo(before + 1);
        assertThat(ensemble.member(3).logLines())
                .anyMatch(line -> line.contains("INFO") && line.contains("Server 4 has no complete data"));
        StockClient.createThrough(zooKeeper, "/later");
        var _ = Agreement.assertSameTrees(ensemble);
        zooKeeper.stop();
        assertThat(ApacheReader.restore(zooKeeper).tree().getNode("/later")).isNotNull();
    }

    private static long zxidOf(Member member) throws Exception {
        return member.ask("srvr")
                .lines()
                .filter(line -> line.startsWith("Zxid: "))
                .mapToLong(line -> Long.decode(line.substring("Zxid: ".length())))
                .findFirst()
                .orElseThrow();
    }
}
