package io.quorate.replica.learner;

import io.quorate.replica.Settings;
import io.quorate.replica.state.Membership;
import io.quorate.replica.state.ReplicaClock;

/// Lets a follower that needs a snapshot first join a new epoch that has no quorum without it. Until it requests
/// the snapshot, it logs and acknowledges proposals as usual, but serves no clients.
public final class DeferredSnapshot {
    private final Settings settings;
    private final Membership membership;
    private final ReplicaClock clock;
    private final boolean helps;
    private long asksAtNanos = Long.MAX_VALUE;
    private boolean passedOver;

    /// @param helps whether this server defers its snapshot
    public DeferredSnapshot(Settings settings, Membership membership, ReplicaClock clock, boolean helps) {
        this.settings = settings;
        this.membership = membership;
        this.clock = clock;
        this.helps = helps;
    }

    public boolean helps() {
        return helps;
    }

    /// Whether ACKEPOCH may contain this server's real last zxid. If not, it reports an empty history, and the
    /// leader sends a snapshot.
    ///
    /// @param counts whether this ACKEPOCH would count towards the leader's quorum
    public boolean showsHistory(boolean needsSnapshot, boolean counts) {
        boolean shows = !needsSnapshot || (helps && counts);
        passedOver |= counts && !shows;
        return shows;
    }

    /// Whether this server reported an empty history although the leader may need it for a quorum.
    public boolean isPassedOver() {
        return passedOver;
    }

    /// Schedules the snapshot request, as the epoch is now established.
    public void hasHelped() {
        asksAtNanos = clock.nowNanos() + turnNanos();
    }

    /// Voters request their snapshots in id order, `initLimit` apart, so that the leader keeps its quorum.
    private long turnNanos() {
        long before = membership.config().members().keySet().stream()
                .filter(server -> membership.config().isVoter(server) && server.compareTo(settings.self()) < 0)
                .count();
        return clock.ticksNanos(1) + before * clock.ticksNanos(settings.initLimitTicks());
    }

    /// When to reconnect and request the snapshot.
    public long asksAtNanos() {
        return asksAtNanos;
    }
}
