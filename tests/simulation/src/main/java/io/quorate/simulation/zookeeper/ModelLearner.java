package io.quorate.simulation.zookeeper;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.replica.LinkId;
import org.jspecify.annotations.Nullable;

/// What a leading model knows of one learner.
final class ModelLearner {
    enum Stage {
        ARRIVED,
        INTRODUCED,
        INVITED,
        PROMISED,
        SYNCHRONISING,
        SYNCHRONISED,
        ACTIVE
    }

    final LinkId link;
    Stage stage = Stage.ARRIVED;

    @Nullable
    ServerId server;

    Zxid last = Zxid.ZERO;

    /// What it has once it is in step; what comes later is sent as it comes.
    Zxid base = Zxid.ZERO;

    Zxid acknowledged = Zxid.UNKNOWN;
    long heardAtNanos;
    long pinged;
    long answered;

    ModelLearner(LinkId link, long nowNanos) {
        this.link = link;
        this.heardAtNanos = nowNanos;
    }

    boolean isAtLeast(Stage other) {
        return stage.compareTo(other) >= 0;
    }
}
