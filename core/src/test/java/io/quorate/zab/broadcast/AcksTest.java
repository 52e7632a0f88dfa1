package io.quorate.zab.broadcast;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.TestConfigs;
import org.junit.jupiter.api.Test;

class AcksTest {
    private static final EnsembleConfig FIVE = TestConfigs.participants(5);

    private final Acks acks = new Acks();

    @Test
    void quorumZxidIsTheHighestThatAMajorityAcknowledged() {
        assertThat(acks.ackedByQuorum(FIVE)).isEqualTo(Zxid.UNKNOWN);
        acks.onAck(new ServerId(1), Zxid.of(1, 5));
        acks.onAck(new ServerId(2), Zxid.of(1, 9));
        assertThat(acks.ackedByQuorum(FIVE)).as("two of five").isEqualTo(Zxid.UNKNOWN);
        acks.onAck(new ServerId(3), Zxid.of(1, 3));
        assertThat(acks.ackedByQuorum(FIVE)).isEqualTo(Zxid.of(1, 3));
        acks.onAck(new ServerId(4), Zxid.of(1, 8));
        assertThat(acks.ackedByQuorum(FIVE)).isEqualTo(Zxid.of(1, 5));
    }

    @Test
    void serversWithoutAVoteDoNotCount() {
        acks.onAck(new ServerId(1), Zxid.of(1, 5));
        acks.onAck(new ServerId(2), Zxid.of(1, 5));
        acks.onAck(new ServerId(77), Zxid.of(1, 5));
        assertThat(acks.ackedByQuorum(FIVE)).isEqualTo(Zxid.UNKNOWN);
    }

    @Test
    void removedServerNoLongerCounts() {
        for (int i = 1; i <= 3; i++) {
            acks.onAck(new ServerId(i), Zxid.of(1, 5));
        }
        acks.remove(new ServerId(2));
        assertThat(acks.ackedByQuorum(FIVE)).isEqualTo(Zxid.UNKNOWN);
    }
}
