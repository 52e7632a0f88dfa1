package io.quorate.replica.learner;

import io.quorate.replica.state.ServerContext;

/// Lets a follower that needs a snapshot first join a new epoch that has no quorum without it. Until it requests
/// the snapshot, it logs and acknowledges proposals as usual, but serves no clients.
public final class DeferredSnapshot {
    private final ServerContext self;
    private final boolean helps;
    private long asksAtNanos = Long.MAX_VALUE;
    private boolean passedOver;

    public DeferredSnapshot(ServerContext self) {
        this.self = self;
        helps = self.needsSnapshot() && self.isMissed() && !self.isObserver();
    }

    public boolean helps() {
        return helps;
    }

    /// Whether ACKEPOCH may contain this server's real last zxid. If not, it reports an empty history, and the
    /// leader sends a snapshot.
    ///
    /// @param counts whether this ACKEPOCH would count towards the leader's quorum
    public boolean showsHistory(boolean counts) {
        boolean shows = !self.needsSnapshot() || (helps && counts);
        passedOver |= counts && !shows;
        return shows;
    }

    /// Whether this server reported an empty history although the leader may need it for a quorum.
    public boolean isPassedOver() {
        return passedOver;
    }

    /// Schedules the snapshot request, as the epoch is now established.
    public void hasHelped() {
        asksAtNanos = self.nowNanos() + turnNanos();
    }

    /// Voters request their snapshots in id order, `initLimit` apart, so that the leader keeps its quorum.
    private long turnNanos() {
        long before = self.config().members().keySet().stream()
                .filter(server -> self.config().isVoter(server) && server.compareTo(self.id()) < 0)
                .count();
        return self.ticksNanos(1) + before * self.ticksNanos(self.settings().initLimitTicks());
    }

    /// When to reconnect and request the snapshot.
    public long asksAtNanos() {
        return asksAtNanos;
    }
}
