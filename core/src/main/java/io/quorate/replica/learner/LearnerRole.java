package io.quorate.replica.learner;

import io.quorate.model.ServerId;
import io.quorate.model.Zxid;
import io.quorate.replica.Effect;
import io.quorate.replica.LinkId;
import io.quorate.replica.state.Membership;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import org.jspecify.annotations.Nullable;

/// Whether a learner is a follower or an observer, and which server it follows. If a new configuration changes
/// either, the learner must reconnect.
public final class LearnerRole {
    private final ServerId self;
    private final Membership membership;
    private final ServerId leader;

    /// The server to connect to: the leader or an observer master.
    private final ServerId master;

    private final boolean observes;

    /// The configuration from NEWLEADER, which becomes active with UPTODATE.
    private @Nullable EnsembleConfig announced;

    public LearnerRole(ServerId self, Membership membership, ServerId leader, ServerId master) {
        this.self = self;
        this.membership = membership;
        this.leader = leader;
        this.master = master;
        observes = membership.isObserver();
    }

    public boolean observes() {
        return observes;
    }

    public ServerId master() {
        return master;
    }

    /// False behind an observer master, where the observer may not notice a change of leader.
    public boolean knowsLeader() {
        return master.equals(leader);
    }

    /// The effect that connects to the master.
    public Effect dial(LinkId link, long limitMillis) {
        return knowsLeader()
                ? new Effect.DialLeader(link, leader, limitMillis)
                : new Effect.DialObserverMaster(link, master, limitMillis);
    }

    public void announce(String config) {
        announced = membership.parsed(config);
        if (announced != null) {
            membership.adopt(announced);
        }
    }

    /// Activates the configuration from NEWLEADER if it is committed.
    ///
    /// @return whether the learner must reconnect
    public boolean changesWithAnnounced(long epoch, Zxid committed) {
        EnsembleConfig before = membership.config();
        return announced != null
                && isCommitted(announced, epoch, committed)
                && membership.activate(announced)
                && isAnother(before, announced);
    }

    /// NEWLEADER carries the last proposed configuration. An uncommitted one of the current epoch is activated later.
    private static boolean isCommitted(EnsembleConfig config, long epoch, Zxid committed) {
        Zxid since = new Zxid(config.version());
        return since.epoch() < epoch || since.isAtMost(committed) || since.isEpochStart();
    }

    /// Whether this server's role has changed, or its master has lost its vote or changed its address.
    private boolean isAnother(EnsembleConfig before, EnsembleConfig after) {
        Member was = before.member(master);
        Member is = after.member(master);
        boolean ledOn = was != null && is != null && after.isVoter(master) && was.leadsWhere(is);
        return after.isObserver(self) != observes || !ledOn;
    }

    /// Activates the configuration that the txn `zxid` proposed.
    ///
    /// @param designated the leader of the new configuration
    /// @return whether the learner must reconnect
    public boolean changesWith(Zxid zxid, ServerId designated) {
        EnsembleConfig proposed = membership.configurations().lastSeen();
        return proposed.version() == zxid.value()
                && membership.activate(proposed)
                && (membership.isObserver() != observes || (knowsLeader() && !designated.equals(leader)));
    }
}
