package io.quorate.zab.election;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.PeerCapabilities;
import io.quorate.protocol.peer.ServerState;
import io.quorate.zab.quorum.ConfigLines;
import io.quorate.zab.quorum.MalformedConfigException;
import java.util.Map;
import java.util.TreeMap;

/// ZooKeeper answers every notification of a server that it does not list as a voter. If this
/// server answered each of those answers, the two would exchange the same votes without end.
final class Echoes {
    private record Received(ElectionNotification notification, long atNanos) {}

    private final ServerId self;
    private final long pauseNanos;
    private final Map<ServerId, Received> last = new TreeMap<>();

    Echoes(ServerId self, long pauseNanos) {
        this.self = self;
        this.pauseNanos = pauseNanos;
    }

    /// A new search needs each vote again.
    void clear() {
        last.clear();
    }

    /// @return false if such a ZooKeeper has just sent the same notification
    boolean admit(ServerId voter, ElectionNotification notification, long nowNanos) {
        Received before = last.get(voter);
        if (before != null
                && nowNanos - before.atNanos() < pauseNanos
                && notification.state() == ServerState.LOOKING
                && notification.capabilities().equals(PeerCapabilities.NONE)
                && notification.equals(before.notification())
                && lacksThisVoter(notification.config())) {
            return false;
        }
        last.put(voter, new Received(notification, nowNanos));
        return true;
    }

    private boolean lacksThisVoter(String config) {
        try {
            return !config.isEmpty() && !ConfigLines.parse(config).isVoter(self);
        } catch (MalformedConfigException e) {
            return false;
        }
    }
}
