package io.quorate.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Event;
import io.quorate.storage.directory.EpochFiles;
import io.quorate.storage.directory.ProgressFile;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The quorum that follows a roll call may have forgotten an epoch that another voter remembers.
final class RollCallEpochScenarioTest {
    /// I-ONE-LEADER: only one file on server 3 shows epoch 2, and only server 1 can pass that on.
    @ParameterizedTest
    @ValueSource(strings = {ProgressFile.NAME, EpochFiles.ACCEPTED})
    void theLeaderRepeatsNoEpochThatAVoterRemembers(String lostFile) {
        ScriptedOperator ensemble = new ScriptedOperator(false).begun();
        Scenario scenario = ensemble.site.scenario();
        ensemble.stop(1, 2, 3);
        ensemble.assertServe(Set.of(1), 1, 3);
        long used = ensemble.epoch(3);
        ensemble.stop(1, 3);
        ensemble.empty(1);
        ensemble.site.files(3).delete(lostFile::equals);
        scenario.machine(3).disk().put(DiskCopy.epochFile(EpochFiles.CURRENT), new byte[] {'?'});
        scenario.drop(3, Match.sends(PeerMessage.LearnerInfo.class));
        scenario.drop(
                2, event -> event instanceof Event.NotificationReceived(ServerId from, var _) && from.value() == 3);

        ensemble.start(3);
        ensemble.serve(1, 2);

        assertThat(ensemble.epoch(2)).isGreaterThan(used);
    }
}
