package io.quorate.replica.synchronization;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.Lineage;
import io.quorate.protocol.peer.PeerCapabilities;
import io.quorate.protocol.peer.PeerCapabilities.Feature;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.LinkId;
import io.quorate.replica.step.Outbox;
import org.junit.jupiter.api.Test;

class LearnerTest {
    private static PeerMessage.LeaderInfo leaderInfo(int protocolVersion) {
        Learner learner = new Learner(new LinkId(1), new Outbox(), 0);
        learner.onLearnerInfo(new PeerMessage.LearnerInfo(false, 6, new ServerId(1), protocolVersion, 0));
        return learner.leaderInfo(7, PeerCapabilities.of(Feature.EXTENSIONS, Feature.FAILOVER), Lineage.shared(5_000));
    }

    /// A server that supports 40-bit counters reads a number after the version as the first epoch with such
    /// counters, and saves it to disk.
    @Test
    void nothingIsAnnouncedToZooKeeper() {
        assertThat(leaderInfo(0x10000)).isEqualTo(new PeerMessage.LeaderInfo(7, 0x10000));
        assertThat(leaderInfo(0x11000)).isEqualTo(new PeerMessage.LeaderInfo(7, 0x10000));
    }
}
