package io.quorate.zab.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.zab.quorum.Configurations;
import io.quorate.zab.quorum.TestConfigs;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class DiscoveryTest {
    private final Discovery discovery =
            new Discovery(Configurations.of(TestConfigs.withObservers(3, 1)), id(1), 4, 3, Zxid.of(3, 7));

    @Test
    void newEpochExceedsTheAcceptedEpochsOfAQuorum() {
        discovery.onLearnerInfo(id(2), false, 9);
        assertThat(discovery.isEpochChosen()).isTrue();
        assertThat(discovery.epoch()).isEqualTo(10);
        discovery.onLearnerInfo(id(3), false, 20);
        assertThat(discovery.epoch()).as("final once a quorum has reported").isEqualTo(10);
    }

    @Test
    void nonVotersRaiseTheEpochButDoNotCount() {
        discovery.onLearnerInfo(id(4), true, 30);
        discovery.onLearnerInfo(id(9), false, 40);
        assertThat(discovery.isEpochChosen()).isFalse();
        discovery.onLearnerInfo(id(3), false, 1);
        assertThat(discovery.epoch()).isEqualTo(41);
    }

    @Test
    void quorumOfEpochAcksEndsDiscovery() {
        discovery.onLearnerInfo(id(2), false, 1);
        assertThat(discovery.hasQuorum()).isFalse();
        assertThat(discovery.onAckEpoch(id(2), false, Zxid.of(3, 7), OptionalLong.of(3)))
                .isTrue();
        assertThat(discovery.hasQuorum()).isTrue();
    }

    @Test
    void learnerWithAMoreRecentHistoryIsRejected() {
        assertThat(discovery.onAckEpoch(id(2), false, Zxid.of(3, 8), OptionalLong.of(3)))
                .isFalse();
        assertThat(discovery.onAckEpoch(id(3), false, Zxid.of(1, 1), OptionalLong.of(4)))
                .isFalse();
        assertThat(discovery.hasQuorum()).isFalse();
    }

    @Test
    void learnerThatAlreadyAcceptedTheEpochIsNotCounted() {
        assertThat(discovery.onAckEpoch(id(2), false, Zxid.of(3, 7), OptionalLong.empty()))
                .isTrue();
        assertThat(discovery.onAckEpoch(id(3), false, Zxid.UNKNOWN, OptionalLong.of(1)))
                .isTrue();
        assertThat(discovery.hasQuorum()).isFalse();
    }

    @Test
    void proposedVotersMustAcceptTheEpochToo() {
        var changing = new Configurations(
                TestConfigs.withObservers(1, 1), TestConfigs.participants(2, 3).withVersion(1));
        var joint = new Discovery(changing, id(1), 4, 3, Zxid.of(3, 7));
        joint.onLearnerInfo(id(2), true, 3);
        assertThat(joint.isEpochChosen()).isFalse();
        joint.onLearnerInfo(id(3), false, 5);
        assertThat(joint.isEpochChosen()).isTrue();
        assertThat(joint.epoch()).isEqualTo(6);

        assertThat(joint.onAckEpoch(id(2), true, Zxid.of(3, 7), OptionalLong.of(3)))
                .isTrue();
        assertThat(joint.onAckEpoch(id(4), false, Zxid.of(3, 7), OptionalLong.empty()))
                .isTrue();
        assertThat(joint.hasQuorum()).isFalse();
        assertThat(joint.onAckEpoch(id(3), false, Zxid.of(3, 7), OptionalLong.of(3)))
                .isTrue();
        assertThat(joint.hasQuorum()).isTrue();
    }

    @Test
    void proposedVoterMayHaveUncommittedTxns() {
        var changing = new Configurations(
                TestConfigs.participants(1), TestConfigs.participants(2).withVersion(1));
        var joint = new Discovery(changing, id(1), 4, 3, Zxid.of(3, 7));
        joint.onLearnerInfo(id(2), false, 3);
        assertThat(joint.onAckEpoch(id(2), false, Zxid.of(3, 8), OptionalLong.of(3)))
                .isTrue();
        assertThat(joint.hasQuorum()).isTrue();
    }

    private static ServerId id(long id) {
        return new ServerId(id);
    }
}
