package io.quorate.acceptance.addresses;

import static io.quorate.acceptance.harness.Flavor.APACHE;
import static io.quorate.acceptance.harness.Flavor.QUORATE;

import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.OnTestbed;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An ensemble keeps serving, without a restart, when `reconfig` changes the addresses of its servers.
final class AddressChangesTest extends OnTestbed {
    @Test
    void serversMoveWhileClientsWrite() throws Exception {
        play(
                List.of(QUORATE, APACHE, QUORATE),
                List.of(Change.QUORUM_PORTS_OF_ALL, Change.ELECTION_PORTS_SWAPPED, Change.EVERYTHING));
    }

    @Tag("long")
    @Test
    void everyChange() throws Exception {
        play(Collections.nCopies(3, Flavor.underTest()), List.of(Change.values()));
    }

    /// ZooKeeper does not retry binding a client port, so its servers cannot swap them.
    @Tag("long")
    @Test
    void everyChangeBesideApachesServers() throws Exception {
        play(
                List.of(QUORATE, APACHE, QUORATE),
                List.copyOf(EnumSet.complementOf(EnumSet.of(Change.CLIENT_PORTS_SWAPPED))));
    }

    private void play(List<Flavor> flavors, List<Change> changes) throws Exception {
        var ensemble = new MovingEnsemble(testbed, flavors);
        for (Change change : changes) {
            ensemble.play(change);
        }
        ensemble.verify();
    }
}
