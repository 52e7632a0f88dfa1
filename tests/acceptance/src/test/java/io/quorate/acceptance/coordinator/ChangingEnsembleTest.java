package io.quorate.acceptance.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.HangingDisk;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.Testbed;
import io.quorate.acceptance.harness.Variants;
import io.quorate.client.Coordinator;
import io.quorate.client.Failure;
import io.quorate.client.Lease;
import io.quorate.client.ZnodeValue;
import io.quorate.harness.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A coordinator whose servers are replaced, emptied or slow.
final class ChangingEnsembleTest extends OnTestbed {
    private static final ZnodeValue VALUE = ZnodeValue.of("value");

    static List<Flavor> flavors() {
        return Variants.of(List.of(Flavor.QUORATE), List.of(Flavor.APACHE));
    }

    private Coordinator connect(String servers, int sessionSeconds) throws InterruptedException {
        return testbed.closing(Coordinator.builder(servers)
                .sessionTimeout(Duration.ofSeconds(sessionSeconds))
                .connect());
    }

    @ParameterizedTest
    @MethodSource("flavors")
    void aHolderFollowsTheMembersAndKeepsItsChroot(Flavor flavor) throws Exception {
        Ensemble ensemble = testbed.ensemble(
                new Ensemble.Plan(List.of(flavor, flavor, flavor), 1, Set.of()),
                Map.of("reconfigEnabled", "true", "standaloneEnabled", "false", "skipACL", "yes"));
        Member first = ensemble.member(1);
        first.start();
        ensemble.awaitServing();
        Coordinator coordinator = connect(first.address() + "/app", 60);
        Lease lease = testbed.closing(coordinator.lock("/lock").acquire());

        for (Member joiner : ensemble.allExcept(first)) {
            joiner.start();
            var _ = joiner.awaitServing();
            var _ = testbed.connect(first)
                    .admin()
                    .reconfigure(joiner.specification("participant"), null, null, -1, null);
        }
        // The first reply follows the event of the change, and the second the reply to the coordinator's read.
        lease.guard().set("/data", VALUE);
        lease.guard().set("/data", VALUE);
        first.stop();

        lease.guard().set("/data", VALUE);
        assertThat(testbed.connect(ensemble.member(2)).zk().getChildren("/app", false))
                .contains("data", "lock");
    }

    @Test
    void anEnsembleThatBeginsAnewIsReported() throws Exception {
        Member server = testbed.standalone(Flavor.QUORATE, Map.of());
        Coordinator coordinator = connect(server.address(), 2);
        for (int i = 0; i < 200; i++) {
            coordinator.znodes().set("/data", VALUE);
        }

        server.stop();
        Testbed.remove(server.versionTwo());
        server.start();

        Eventually.holds(
                "the fall is reported",
                () -> coordinator
                        .status()
                        .lastFailure()
                        .filter(failure -> failure.is(Failure.DATA_INCONSISTENCY))
                        .isPresent());
        assertThat(coordinator.znodes().read("/data")).isEmpty();
    }

    /// Each write takes longer than the two heartbeats after which a holder leaves a server that is silent.
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    @Tag("long")
    void aHolderStaysWithAServerWhoseFlushesAreSlow(int servers) throws Exception {
        Ensemble ensemble = testbed.ensemble(servers, Map.of());
        var disks = ensemble.members().stream().map(HangingDisk::new).toList();
        Coordinator coordinator = connect(ensemble.start().connectString(), 10);
        Lease lease = testbed.closing(coordinator.lock("/lock").acquire());
        lease.guard().set("/data", VALUE);

        for (var disk : disks) {
            disk.slowDown(3000);
        }
        for (int i = 0; i < 5; i++) {
            lease.guard().set("/data", VALUE);
        }
        for (var disk : disks) {
            disk.resume();
        }

        assertThat(lease.guard().read("/data").map(ZnodeValue::version)).contains(5);
        assertThat(coordinator.status().disconnects()).isZero();
    }
}
