package io.quorate.simulation.zookeeper;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.replica.LinkId;
import org.jspecify.annotations.Nullable;

/// A model leader's state for one learner.
final class ModelLearner {
    enum Stage {
        ARRIVED,
        INTRODUCED,
        INVITED,
        PROMISED,
        SYNCHRONIZING,
        SYNCHRONIZED,
        ACTIVE
    }

    final LinkId link;
    Stage stage = Stage.ARRIVED;

    @Nullable
    ServerId server;

    Zxid last = Zxid.ZERO;

    /// The learner's last zxid after the synchronization. Later txns are broadcast to it.
    Zxid base = Zxid.ZERO;

    Zxid acknowledged = Zxid.UNKNOWN;
    long lastContactNanos;
    long pingsSent;
    long pingReplies;

    ModelLearner(LinkId link, long nowNanos) {
        this.link = link;
        this.lastContactNanos = nowNanos;
    }

    boolean isAtLeast(Stage other) {
        return stage.compareTo(other) >= 0;
    }
}
