package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Server 5 leads five voters, server 4 is down, and a follower loses its disk. Times are simulated.
final class RivalCandidatesTest {
    private static final int INIT_LIMIT_MILLIS = 20_000;

    private final LockstepEnsemble ensemble = LockstepEnsemble.begun(5, new GuardSettings(true, 0));

    RivalCandidatesTest() {
        ensemble.open(5).create("/kept");
        ensemble.pass(1000);
        ensemble.kill(4);
    }

    private int millisToRejoin(long server) {
        ensemble.kill(server);
        ensemble.server(server).disk.wipe();
        ensemble.start(server);
        int millis = ensemble.passUntilServing(server);
        assertThat(ensemble.tree(server).find("/kept")).isNotNull();
        return millis;
    }

    private void restart(long server) {
        ensemble.kill(server);
        ensemble.start(server);
        ensemble.passUntilServing(1, 2, 3, 5);
    }

    @Test
    void thereIsNoWaitIfAQuorumHasStayedSinceTheAbsentVoterLeft() {
        assertThat(millisToRejoin(1)).isLessThan(2000);
    }

    @Test
    void aFollowerThatWasAwayMayHaveHelpedTheAbsentVoter() {
        restart(2);
        ensemble.pass(3 * INIT_LIMIT_MILLIS);
        assertThat(millisToRejoin(1)).isGreaterThanOrEqualTo(INIT_LIMIT_MILLIS);
    }

    @Test
    void aSecondNewDiskSoonAfterTheFirstWaits() {
        assertThat(millisToRejoin(1)).isLessThan(2000);
        assertThat(millisToRejoin(2)).isGreaterThanOrEqualTo(2 * INIT_LIMIT_MILLIS);
    }

    @Test
    void aNewLeaderWaits() {
        restart(5);
        assertThat(millisToRejoin(1)).isGreaterThanOrEqualTo(2 * INIT_LIMIT_MILLIS);
    }

    @Test
    void thereIsNoWaitIfAQuorumHasStayedForLongerThanADiscovery() {
        restart(5);
        ensemble.pass(4 * INIT_LIMIT_MILLIS + 100);
        assertThat(millisToRejoin(1)).isLessThan(2000);
    }
}
