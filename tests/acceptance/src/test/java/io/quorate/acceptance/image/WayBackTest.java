package io.quorate.acceptance.image;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Flavor;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.StockClient;
import io.quorate.runtime.disk.ParkingTime;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A server keeps its log with the snapshots, and the image that it has replaced names a `dataLogDir`.
final class WayBackTest extends OnTestbed {
    @Test
    @Tag("long")
    void memberThatStopsLastNeedsNoQuorum() throws Exception {
        Ensemble ensemble = testbed.ensemble(3, Map.of());
        Member last = ensemble.member(1).asProcess();
        last.setProperty("io.quorate.parkLogs", "true");
        ensemble.start();
        StockClient.createThrough(last, "/a");

        ensemble.allExcept(last).forEach(Member::stop);
        last.stop();

        assertThat(last.versionTwo())
                .isDirectoryContaining("glob:**/parked.*")
                .isDirectoryNotContaining("glob:**/log.*");
    }

    @Test
    void zooKeeperStartsWithAllWritesAfterAStop() throws Exception {
        Member server = testbed.ensemble(1, Map.of()).member(1).asProcess();
        server.setProperty("io.quorate.parkLogs", "true");
        for (String path : new String[] {"/first", "/second"}) {
            server.start();
            server.awaitServing();
            assertThat(server.versionTwo()).isDirectoryNotContaining("glob:**/parked.*");
            StockClient.createThrough(server, path);
            server.stop();
        }

        server.configure("dataLogDir=" + server.directory().resolve("datalog"));
        var parking = new ParkingTime(server.versionTwo());
        assertThat(parking.hasServerRunSince()).isFalse();
        server.start(Flavor.APACHE);
        server.awaitServing();
        StockClient.createThrough(server, "/third");
        server.stop();
        assertThat(parking.hasServerRunSince()).isTrue();
        server.start(Flavor.QUORATE);
        server.awaitServing();

        assertThat(testbed.connect(server).zk().getChildren("/", false)).contains("first", "second", "third");
    }
}
