package io.quorate.simulation.scenario;

import io.quorate.simulation.operator.Members;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Five voters shrink by edits of `zoo.cfg`. See `docs/decisions/histories.md`.
final class EditedMembersScenarioTest {
    private final ScriptedOperator ensemble =
            new ScriptedOperator(false, new Members(List.of(1, 2, 3, 4, 5), List.of()));

    private void begin() {
        ensemble.serve(3, 4, 5);
        ensemble.serve(1, 2);
        ensemble.write(5, 1);
    }

    private void edit(Members members, int... servers) {
        ensemble.stop(servers);
        for (int server : servers) {
            ensemble.site.configure(server, members);
        }
    }

    @Test
    void twoServersOfTheNewListElectNoSecondLeader() {
        begin();
        edit(ScriptedOperator.THREE, 1, 2);

        ensemble.assertWait(1, 2);
        ensemble.write(5, 2);
        edit(ScriptedOperator.THREE, 3);
        ensemble.stop(1, 2);
        ensemble.assertWait(1, 2);

        ensemble.assertServe(Set.of(1, 2), 1, 2, 3);
        ensemble.stop(1, 2, 3);
        ensemble.assertServe(Set.of(1, 2), 1, 2);
    }

    @Test
    void aRecoveryEndsTheWaitForALostVoter() {
        begin();
        ensemble.stop(3, 4, 5);
        edit(ScriptedOperator.THREE, 1, 2);
        ensemble.assertWait(1, 2);

        ensemble.recover(1, true);

        ensemble.assertServe(Set.of(1), 1, 2);
    }

    @Test
    void aDeadVoterIsReplacedWithoutAWait() {
        ScriptedOperator three = new ScriptedOperator(false).begun();
        three.stop(3, 1);
        three.site.configure(1, new Members(List.of(1, 2, 4), List.of()));

        three.assertServe(Set.of(1), 1, 2);
    }

    @Test
    void oneVoterAtATimeNeedsNoRollCall() {
        begin();
        ensemble.stop(5);
        edit(new Members(List.of(1, 2, 3, 4), List.of()), 1, 2, 3, 4);
        ensemble.assertServe(Set.of(1), 1, 2, 3);

        edit(ScriptedOperator.THREE, 1, 2, 3);
        ensemble.assertServe(Set.of(1), 1, 2);
    }
}
