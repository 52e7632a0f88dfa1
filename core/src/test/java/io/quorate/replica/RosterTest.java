package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerCapabilities;
import io.quorate.protocol.peer.PeerReport;
import io.quorate.protocol.peer.ServerState;
import io.quorate.protocol.peer.Vote;
import java.util.List;
import org.junit.jupiter.api.Test;

final class RosterTest {
    /// A server that has abandoned a foreign history forgets the recovery, and may synchronize before the next report.
    @Test
    void aVoterThatLearnsOfARecoveryLateListsItselfAgain() {
        LockstepEnsemble ensemble = LockstepEnsemble.begun(3, new GuardSettings(true, 0));
        ServerId leader = new ServerId(3);
        var notification = new ElectionNotification(
                ServerState.LEADING,
                new Vote(leader, Zxid.ZERO, 1, 1),
                2,
                ensemble.config.text(),
                PeerCapabilities.NONE,
                false,
                new PeerReport(false, 1, 0, 0, 0, List.of(leader)));

        ensemble.server(1).post(new Event.NotificationReceived(leader, notification));
        ensemble.pass(1000);

        assertThat(ensemble.server(1).disk.roster.recoveredEpoch()).isEqualTo(1);
        assertThat(ensemble.server(2).disk.roster.enrolledVoters()).contains(new ServerId(1));
    }
}
