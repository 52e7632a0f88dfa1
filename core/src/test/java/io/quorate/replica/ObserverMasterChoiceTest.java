package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.replica.state.ObserverMasterChoice;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ObserverMasterChoiceTest {
    /// The masters that an observer tries, in order, if the last server leads.
    private static List<ServerId> turns(int servers, int count) {
        EnsembleConfig config = new TestEnsemble(servers, new Random(1)).config;
        var masters = new ObserverMasterChoice(new SplittableRandom(1));
        var turns = new ArrayList<ServerId>();
        for (int i = 0; i < count; i++) {
            turns.add(masters.next(config, new ServerId(servers)));
        }
        return turns;
    }

    /// No follower serves observers until the leader has a quorum. The quorum may need this observer, if a missed
    /// reconfiguration made it a voter.
    @Test
    void theLeaderHasItsTurnWhenNoFollowerWasOfUse() {
        List<ServerId> turns = turns(3, 6);
        assertThat(turns.subList(0, 2)).containsExactlyInAnyOrder(new ServerId(1), new ServerId(2));
        assertThat(turns.get(2)).isEqualTo(new ServerId(3));
        assertThat(turns.subList(3, 5)).containsExactlyInAnyOrder(new ServerId(1), new ServerId(2));
        assertThat(turns.get(5)).isEqualTo(new ServerId(3));
    }

    @Test
    void whereNobodyFollowsThereIsTheLeader() {
        assertThat(turns(1, 3)).containsOnly(new ServerId(1));
    }
}
