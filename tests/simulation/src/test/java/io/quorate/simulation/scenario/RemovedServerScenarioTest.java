package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ErrorCode;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.simulation.operator.Members;
import io.quorate.simulation.world.Membership;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A removed server returns. Its own configuration no longer lists it, so the operator rewrites
/// `zoo.cfg`, which then has no version.
final class RemovedServerScenarioTest {
    private static Scenario reconfigurable(int voters, int spares) {
        return Scenario.of(voters, settings -> settings.membership = new Membership(true, 0, spares, false, 0));
    }

    /// I-DURABLE: servers 1 and 2 crash while 4 and 5 are added. Together with server 4, they are
    /// a quorum of both configurations that they know.
    @ParameterizedTest
    @CsvSource({"'1,2,4', false", "4, false", "'1,2,4', true"})
    void itElectsNoServerWithAReplacedConfiguration(String removed, boolean hasLaterEpoch) {
        Scenario scenario = reconfigurable(3, 4).start(1, 2, 3);
        scenario.install(4, 5, 6, 7);
        ScriptedClient client = scenario.client(3);
        scenario.killBefore(1, Match.receives(PeerMessage.CommitAndActivate.class));
        scenario.killBefore(2, Match.receives(PeerMessage.CommitAndActivate.class));
        assertThat(client.reconfigureAsync(null, 4, 5).await().error()).isEqualTo(ErrorCode.OK);
        assertThat(client.reconfigureAsync(removed, 6, 7).await().error()).isEqualTo(ErrorCode.OK);
        scenario.pass(2);
        if (hasLaterEpoch) {
            scenario.restart(3, 4, 5, 6, 7);
        }
        scenario.client(3).create("/acknowledged");
        scenario.pass(2);

        scenario.isolate(1, 2, 4);
        // At the second start, server 4 reads the files that it has written after the first.
        for (int start = 1; start <= 2; start++) {
            scenario.crash(1, 2, 4);
            scenario.launch(1, 4);
            scenario.pass(5);
            scenario.launch(2);
            scenario.pass(20);
            assertThat(scenario.isServing(2)).isFalse();
            assertThat(scenario.diskHas(4, "/acknowledged")).isTrue();
        }

        scenario.heal();
        scenario.awaitServing(4);
        assertThat(scenario.client(3).reconfigureAsync(null, 4).await().error()).isEqualTo(ErrorCode.OK);
        scenario.assertConvergesWith("/acknowledged");
    }

    /// I-LIVENESS, I-CONFIG-CHAIN: server 1 needs the vote of server 2, which must not put its
    /// rewritten list in place of the committed one.
    @Test
    void itHelpsAVoterThatMissedTheCommitOfTheRemoval() {
        Scenario scenario = reconfigurable(2, 0).start(1, 2);
        scenario.killBefore(1, Match.receives(PeerMessage.CommitAndActivate.class));
        assertThat(scenario.client(2).reconfigureAsync("2").await().error()).isEqualTo(ErrorCode.OK);
        scenario.pass(2);

        scenario.restart(1, 2);

        scenario.assertConverges();
        assertThat(scenario.members()).containsExactly(1);
    }

    /// Server 2 has missed the removal of servers 1 and 2, but remembers that server 1 had data.
    @Test
    void anEmptyOneElectsNoOutdatedServerThatRemembersIt() {
        ScriptedOperator ensemble = new ScriptedOperator(true).begun();
        ensemble.site.configure(4, new Members(List.of(1, 2, 3), List.of(4)));
        ensemble.serve(4);
        ensemble.stop(2);
        assertThat(ensemble.site.reconfigure(3, new Members(List.of(3, 4), List.of())))
                .isTrue();
        ensemble.write(3, 2);
        ensemble.stop(3, 4);
        ensemble.empty(1);
        ensemble.site.configure(1, new Members(List.of(3, 4), List.of(1)));

        ensemble.assertWait(1, 2);

        ensemble.assertServe(Set.of(1, 2), 1, 3, 4);
    }

    /// Server 1 sees what a removed server sees when it meets an outdated one. But here its own list
    /// is outdated, and the ensemble needs its vote.
    @Test
    void anEmptyMemberWithItsFirstListElectsAVoterThatTheListLacks() {
        Members first = new Members(List.of(2, 3), List.of(1));
        ScriptedOperator ensemble = new ScriptedOperator(true, first).begun();
        ensemble.site.configure(4, new Members(List.of(2, 3), List.of(1, 4)));
        ensemble.serve(4);
        assertThat(ensemble.site.reconfigure(3, ScriptedOperator.THREE)).isTrue();
        assertThat(ensemble.site.reconfigure(3, new Members(List.of(1, 4), List.of())))
                .isTrue();
        ensemble.stop(2, 3);
        ensemble.empty(1);
        ensemble.site.configure(1, first);

        ensemble.assertServe(Set.of(1), 1, 4);
    }
}
