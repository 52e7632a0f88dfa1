package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.zab.quorum.TestConfigs;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/// Settings that change while the servers run. Server 3 leads first.
final class ReloadTest {
    private LockstepEnsemble ensemble = new LockstepEnsemble(3);

    private void setLeaderTimeout(int millis, long... ids) {
        ensemble.failover = new FailoverSettings(5000, millis);
        ensemble.reload(ids);
    }

    private int freezeLeaderUntilReplaced() {
        ensemble.pass(500);
        ensemble.server(ensemble.leaderId()).freeze();
        int epochs = ensemble.leaders.size();
        return ensemble.passUntil(() -> ensemble.leaders.size() > epochs);
    }

    @Test
    void higherLeaderTimeoutAppliesAtOnce() {
        ensemble.begin();
        setLeaderTimeout(3000, 1, 2, 3);
        assertThat(freezeLeaderUntilReplaced()).isBetween(2800, 3100);
    }

    @Test
    void lowerLeaderTimeoutAppliesUnderTheNextLeader() {
        ensemble.begin();
        setLeaderTimeout(200, 1, 2, 3);
        ensemble.requestHandOver(3, 2);
        ensemble.passUntil(() -> ensemble.leads(2) && ensemble.allServe());
        assertThat(freezeLeaderUntilReplaced()).isBetween(150, 250);
    }

    @Test
    void higherLeaderTimeoutIsMeasuredInFullUnderTheNextLeader() {
        ensemble.begin();
        setLeaderTimeout(4000, 1, 2, 3);
        ensemble.requestHandOver(3, 2);
        ensemble.passUntil(() -> ensemble.leads(2) && ensemble.allServe());
        assertThat(freezeLeaderUntilReplaced()).isBetween(3000, 4100);
    }

    @Test
    void noMixOfTimeoutsCausesAnElectionEvenIfAFollowerRestarts() {
        setLeaderTimeout(4000);
        TestClient client = ensemble.beginWithClientAt(1);
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 100; i++) {
            setLeaderTimeout(100 << random.nextInt(7), random.nextLong(1, 4));
            if (i % 10 == 0) {
                ensemble.kill(2);
                ensemble.startUntilServing(2);
            }
            ensemble.pass(10 * random.nextInt(1, 150));
        }
        assertThat(ensemble.leaders).hasSize(1);
        assertThat(client.isConnected()).isTrue();
    }

    @Test
    void theNextHoldHasTheNewLength() {
        TestClient client = ensemble.beginWithClientAt(1);
        ensemble.failover = new FailoverSettings(300, 800);
        ensemble.reload(1);
        ensemble.pass(10);
        ensemble.kill(2, 3);
        assertThat(ensemble.passUntil(client::hasLostConnection)).isBetween(290, 320);
    }

    @Test
    void failoverIsNeverSwitchedOnOrOff() {
        Settings on = ensemble.settings(new ServerId(1));
        ensemble.failover = FailoverSettings.OFF;
        Settings off = ensemble.settings(new ServerId(1));
        assertThat(on.reloaded(off)).isEqualTo(on);
        assertThat(off.reloaded(on)).isEqualTo(off);
    }

    @Test
    void aFollowersMemoryLimitReachesTheLeaderAndTheObservers() {
        ensemble = new LockstepEnsemble(TestConfigs.withObservers(3, 1));
        ensemble.guards = new GuardSettings(true, 4 << 20);
        ensemble.begin();
        for (long bytes : new long[] {1 << 20, 2 << 20, 8 << 20}) {
            ensemble.guards = new GuardSettings(true, bytes);
            ensemble.reload(1);
            ensemble.pass(100);
            for (long id = 1; id <= 4; id++) {
                assertThat(ensemble.status(id).memory().limitBytes()).isEqualTo(Math.min(bytes, 4 << 20));
            }
        }
        assertThat(ensemble.leaders).hasSize(1);
    }
}
