package io.quorate.acceptance.failover;

import static io.quorate.acceptance.harness.Flavor.QUORATE;

import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Fault;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Clients that connect only to observers notice no restart of a voter.
final class ObserverClientsTest extends OnTestbed {
    private Ensemble ensemble() {
        return testbed.ensemble(
                new Ensemble.Plan(Collections.nCopies(5, QUORATE), 5, Set.of(4, 5)), Load.settings(Map.of()));
    }

    @Test
    void aLatchKeepsItsLeaderThroughARollingRestartOfTheVoters() throws Exception {
        restartVoters(ensemble().start(), Fault.STOP);
    }

    @Test
    @Tag("long")
    void andThroughACrashOfEachVoter() throws Exception {
        restartVoters(ensemble().asProcesses().start(), Fault.KILL);
    }

    /// As each voter has its turn, at least one of them leads at that time.
    private void restartVoters(Ensemble ensemble, Fault fault) throws Exception {
        List<Member> observers = ensemble.members().subList(3, 5);
        Loads loads = new Loads(testbed).add(new RecipeLoad(observers)).addWriters(observers, Integer.BYTES);
        for (Member voter : ensemble.members().subList(0, 3)) {
            loads.awaitProgress();
            fault.hit(voter, ensemble, loads::awaitProgress);
            ensemble.awaitServing();
        }
        loads.finish();
    }
}
