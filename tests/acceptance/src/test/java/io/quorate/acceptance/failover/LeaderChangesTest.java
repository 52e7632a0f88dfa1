package io.quorate.acceptance.failover;

import static io.quorate.acceptance.harness.Fault.FREEZE;
import static io.quorate.acceptance.harness.Fault.HANDOVER;
import static io.quorate.acceptance.harness.Fault.KILL;
import static io.quorate.acceptance.harness.Fault.PARTITION;
import static io.quorate.acceptance.harness.Fault.STOP;

import io.quorate.acceptance.harness.Agreement;
import io.quorate.acceptance.harness.Ensemble;
import io.quorate.acceptance.harness.Fault;
import io.quorate.acceptance.harness.Member;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.harness.TreeImage;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The Java client, Curator's recipes, kazoo and the C client notice no change of leader.
final class LeaderChangesTest extends OnTestbed {
    @Test
    void clientsNoticeNoKindOfChange() throws Exception {
        survive(List.of(STOP, KILL, HANDOVER, FREEZE, PARTITION), Map.of());
    }

    @Test
    @Tag("long")
    void clientsWaitUntilSyncLimitForASilentLeader() throws Exception {
        survive(List.of(FREEZE, PARTITION), Map.of("syncLimit", "5", "leaderTimeoutMillis", "0"));
    }

    /// The handovers that prepare these changes come on top.
    @Test
    @Tag("long")
    void clientsNoticeNoneOfAHundredChanges() throws Exception {
        List<Fault> ten = List.of(STOP, KILL, HANDOVER, FREEZE, HANDOVER, KILL, STOP, HANDOVER, PARTITION, HANDOVER);
        // Each pause makes the servers wait half as long again for the next, up to syncLimit.
        survive(Collections.nCopies(10, ten).stream().flatMap(List::stream).toList(), Map.of("syncLimit", "5"));
    }

    private void survive(List<Fault> changes, Map<String, String> settings) throws Exception {
        Ensemble ensemble = testbed.proxiedEnsemble(3, Load.settings(settings));
        Member first = ensemble.member(1);
        Member second = ensemble.member(2);
        Member victim = ensemble.member(3).asProcess();
        ensemble.start();
        Loads loads = new Loads(testbed)
                .addWriters(first, second)
                .add(new RecipeLoad(List.of(first, second)))
                .add(ProgramLoad.kazoo(first, testbed.directory()))
                .add(ProgramLoad.inC(second, testbed.directory()));

        loads.survive(changes, ensemble, victim);

        loads.finish();
        TreeImage _ = Agreement.assertSameTrees(ensemble);
    }
}
