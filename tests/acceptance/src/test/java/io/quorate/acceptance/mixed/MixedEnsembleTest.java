package io.quorate.acceptance.mixed;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Testbed;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Mixed ensembles that `docs/compatibility.md` has no column for, with either flavor as leader.
final class MixedEnsembleTest {
    @RegisterExtension
    final Testbed testbed = new Testbed();

    /// The tests read data files with ZooKeeper's classes in this JVM.
    @BeforeAll
    static void enableExtendedTypes() {
        ExtendedTypes.setEnabled(true);
    }

    @AfterAll
    static void restore() {
        ExtendedTypes.setEnabled(false);
    }

    /// @param leader the largest id of a majority
    private void everythingWorks(int leader, List<Flavor> flavors) throws Exception {
        Ensemble ensemble = testbed.ensemble(flavors, ClientFeatures.SETTINGS).startLedBy(leader);
        assertThat(Feature.checkConcurrently(ClientFeatures.FEATURES, ensemble)).isEmpty();
        assertThat(Feature.checkInOrder(Failovers.of(flavors), ensemble)).isEmpty();
    }

    @Test
    void quorateFollowsApacheAmongApache() throws Exception {
        everythingWorks(2, List.of(APACHE, APACHE, QUORATE));
    }

    @Test
    void quorateLeadsApacheAmongQuorate() throws Exception {
        everythingWorks(2, List.of(APACHE, QUORATE, QUORATE));
    }

    @Test
    @Tag("long")
    void fiveServersOfBothWithQuorateLeading() throws Exception {
        everythingWorks(4, List.of(APACHE, QUORATE, APACHE, QUORATE, APACHE));
    }

    @Test
    @Tag("long")
    void fiveServersOfBothWithApacheLeading() throws Exception {
        everythingWorks(3, List.of(QUORATE, APACHE, APACHE, QUORATE, QUORATE));
    }

    @Test
    @Tag("long")
    void oneOfQuorateAmongFiveLeads() throws Exception {
        everythingWorks(5, List.of(APACHE, APACHE, APACHE, APACHE, QUORATE));
    }

    @Test
    @Tag("long")
    void oneOfApacheAmongFiveLeads() throws Exception {
        everythingWorks(5, List.of(QUORATE, QUORATE, QUORATE, QUORATE, APACHE));
    }
}
