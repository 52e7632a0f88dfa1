package io.quorate.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.ServerAddress;
import io.quorate.migrate.MigrationPlan.Planned;
import io.quorate.model.Zxid;
import io.quorate.probe.RunningServer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class EnsembleStatusTest {
    private static final Planned ONE = new Planned(1, new ServerAddress("zk1", 2181), null);
    private static final Planned TWO = new Planned(2, new ServerAddress("zk2", 2181), null);
    private static final Planned THREE = new Planned(3, new ServerAddress("zk3", 2181), null);

    private static RunningServer server(Planned planned, String mode, String zxid, String more) {
        return new RunningServer(
                planned.address(),
                Map.of(
                        "srvr",
                        "Zookeeper version: 3.9.6, built\nZxid: " + zxid + "\nMode: " + mode + "\n",
                        "conf",
                        """
                        server.1=zk1:1:2:participant
                        server.2=zk2:1:2:participant
                        server.3=zk3:1:2:participant
                        """,
                        "mntr",
                        more,
                        "hash",
                        more),
                "");
    }

    private static RunningServer silent(Planned planned) {
        return new RunningServer(planned.address(), Map.of(), "connection refused");
    }

    private static EnsembleStatus ensemble(RunningServer one, RunningServer two, RunningServer three) {
        return new EnsembleStatus(List.of(ONE, TWO, THREE), List.of(one, two, three));
    }

    private static RunningServer leader(int synced) {
        return server(ONE, "leader", "0x100000005", "zk_synced_followers\t" + synced + "\n");
    }

    @Test
    void itIsWholeIfAllServeAndAllFollowersAreInStep() {
        RunningServer two = server(TWO, "follower", "0x100000005", "");
        RunningServer three = server(THREE, "follower", "0x100000005", "");
        assertThat(ensemble(leader(2), two, three).problem(Optional.empty())).isEmpty();
        assertThat(ensemble(leader(1), two, three).problem(Optional.empty()))
                .hasValue("the leader zk1:2181 has 1 of 2 followers in sync");
        assertThat(ensemble(leader(1), two, silent(THREE)).problem(Optional.empty()))
                .hasValue("server 3 (zk3:2181) does not answer (connection refused)");
        assertThat(ensemble(leader(1), two, silent(THREE)).problem(Optional.of(THREE)))
                .isEmpty();
        assertThat(ensemble(leader(0), two, silent(THREE)).problem(Optional.of(THREE)))
                .hasValue("the leader zk1:2181 has 0 of 1 followers in sync");
        assertThat(ensemble(server(ONE, "follower", "0x1", ""), two, three).problem(Optional.empty()))
                .hasValue("there is no leader");
    }

    @Test
    void aServerHasEverythingWhenItHasReachedTheLeadersEnd() {
        EnsembleStatus ensemble = ensemble(leader(2), server(TWO, "follower", "0x100000004", ""), silent(THREE));
        assertThat(ensemble.has(TWO, Zxid.of(1, 4))).isTrue();
        assertThat(ensemble.has(TWO, Zxid.of(1, 5))).isFalse();
        assertThat(ensemble.has(THREE, Zxid.of(1, 1))).isFalse();
        assertThat(ensemble.has(TWO, Zxid.startOf(2))).isTrue();
    }

    @Test
    void treesThatDifferAreADisagreement() {
        RunningServer two = server(TWO, "follower", "0x100000005", "100000001: 7\n");
        assertThat(ensemble(server(ONE, "leader", "0x100000005", "100000001: 8\n"), two, silent(THREE))
                        .disagreement(TWO))
                .hasValue("after the txn 100000001 the tree of server 2 (zk2:2181) differs from that of zk1:2181");
        assertThat(ensemble(server(ONE, "leader", "0x100000005", "100000001: 7\n"), two, silent(THREE))
                        .disagreement(TWO))
                .isEmpty();
    }
}
