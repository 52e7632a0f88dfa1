package io.quorate.acceptance.mixed;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Testbed;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Mixed ensembles that `docs/compatibility.md` has no column for, with either flavor as leader.
@Tag("long")
@ExtendWith(ExtendedTypes.class)
final class MixedEnsembleTest {
    @RegisterExtension
    final Testbed testbed = new Testbed();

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

    @ParameterizedTest
    @CsvSource({
        "4, APACHE, QUORATE, APACHE, QUORATE, APACHE",
        "3, QUORATE, APACHE, APACHE, QUORATE, QUORATE",
        "5, APACHE, APACHE, APACHE, APACHE, QUORATE",
        "5, QUORATE, QUORATE, QUORATE, QUORATE, APACHE"
    })
    void fiveServersOfBoth(int leader, Flavor one, Flavor two, Flavor three, Flavor four, Flavor five)
            throws Exception {
        everythingWorks(leader, List.of(one, two, three, four, five));
    }
}
