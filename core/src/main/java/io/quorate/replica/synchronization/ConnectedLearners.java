package io.quorate.replica.synchronization;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Effect;
import io.quorate.replica.LinkId;
import io.quorate.replica.Settings;
import io.quorate.replica.Status;
import io.quorate.replica.context.ServerContext;
import io.quorate.replica.history.History;
import io.quorate.replica.membership.Membership;
import io.quorate.replica.step.Outbox;
import io.quorate.replica.step.ReplicaClock;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The links of a leader or observer master, with at most one for each server. Pings the learners, and disconnects
/// those that time out by ZooKeeper's limits.
public final class ConnectedLearners {
    /// A single one is usual after a broken link that only the learner has noticed.
    private static final int SUSPICIOUS_DISPLACEMENTS = 5;

    private final Settings settings;
    private final History history;
    private final Membership membership;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final Consumer<ServerId> onRemoved;
    private final Map<LinkId, Learner> learners = new TreeMap<>((a, b) -> Long.compare(a.value(), b.value()));

    /// How often a link of each member has replaced an open one.
    private final Map<ServerId, Integer> displacements = new TreeMap<>();

    /// @param onRemoved called when a learner that has sent its id is gone
    public ConnectedLearners(ServerContext context, Consumer<ServerId> onRemoved) {
        settings = context.settings();
        history = context.history();
        membership = context.membership();
        clock = context.clock();
        outbox = context.outbox();
        this.onRemoved = onRemoved;
    }

    public void add(LinkId link) {
        learners.put(link, new Learner(link, outbox, clock.nowNanos()));
    }

    /// Null if the link is closed.
    public @Nullable Learner get(LinkId link) {
        return learners.get(link);
    }

    /// A live view, in the order of the links.
    public Collection<Learner> all() {
        return learners.values();
    }

    /// A copy, so learners may be dropped while it is used.
    public List<Learner> inStage(Learner.Stage stage) {
        return all().stream().filter(learner -> learner.stage() == stage).toList();
    }

    /// Checks FOLLOWERINFO or OBSERVERINFO, and closes an earlier link of the same server.
    ///
    /// @return false if the learner was rejected
    public boolean identify(Learner learner, PeerMessage.LearnerInfo info) {
        String rejection = learner.rejectionReason(info, settings.self(), membership.configurations());
        if (rejection != null) {
            reject(learner, info.server(), rejection);
            return false;
        }
        all().stream()
                .filter(other -> info.server().equals(other.server()))
                .toList()
                .forEach(other -> displace(other, info.server()));
        learner.onLearnerInfo(info);
        return true;
    }

    private void displace(Learner earlier, ServerId server) {
        drop(earlier);
        if (membership.configurations().member(server) != null
                && displacements.merge(server, 1, Integer::sum) == SUSPICIOUS_DISPLACEMENTS) {
            outbox.warn(
                    "Server %s keeps connecting while it is still connected. If two machines have the myid %s, stop one of them"
                            .formatted(server, server));
        }
    }

    public void reject(Learner learner, ServerId server, String reason) {
        outbox.warn("Rejected server %s: %s".formatted(server, reason));
        drop(learner);
    }

    public void drop(Learner learner) {
        outbox.emit(new Effect.CloseLink(learner.link()));
        remove(learner.link());
    }

    public void remove(LinkId link) {
        Learner learner = learners.remove(link);
        if (learner != null && learner.server() != null) {
            onRemoved.accept(learner.server());
        }
    }

    public void closeAll() {
        learners.keySet().forEach(link -> outbox.emit(new Effect.CloseLink(link)));
        learners.clear();
    }

    public Status.Learners count() {
        // Until its first packet, a connection may be a control connection.
        int named = 0;
        int followers = 0;
        int nonVoting = 0;
        Map<LinkId, ServerId> observing = new HashMap<>();
        for (Learner learner : all()) {
            ServerId server = learner.server();
            named += server == null ? 0 : 1;
            if (learner.stage() != Learner.Stage.ACTIVE || server == null) {
                continue;
            }
            if (learner.isObserver()) {
                observing.put(learner.link(), server);
            } else if (membership.config().isVoter(server)) {
                followers++;
            } else {
                nonVoting++;
            }
        }
        return new Status.Learners(named, followers, nonVoting, observing);
    }

    // ---- pings and timeouts

    /// Pings the up-to-date learners, as only these answer every ping. Returns the ping's number for each link.
    public Map<LinkId, Long> ping() {
        return ping(_ -> true);
    }

    /// Like {@link #ping()}, for the learners that pass `filter`.
    public Map<LinkId, Long> ping(Predicate<Learner> filter) {
        Map<LinkId, Long> pings = new LinkedHashMap<>();
        PeerMessage.LeaderPing ping = new PeerMessage.LeaderPing(history.lastLogged());
        for (Learner learner : all()) {
            if (learner.isAtLeast(Learner.Stage.ACTIVE) && filter.test(learner)) {
                learner.send(ping);
                pings.put(learner.link(), learner.nextPingNumber(clock.nowNanos()));
            }
        }
        return pings;
    }

    /// Pings the learners that are still synchronizing, so that they do not time out. They do not reply.
    public void pingSynchronizing() {
        PeerMessage.LeaderPing ping = new PeerMessage.LeaderPing(history.lastLogged());
        for (Learner learner : all()) {
            if (learner.isAtLeast(Learner.Stage.SYNCHRONIZING) && !learner.isAtLeast(Learner.Stage.ACTIVE)) {
                learner.send(ping);
            }
        }
    }

    /// Disconnects the learners that have sent nothing, or have not acknowledged a proposal, within the timeout.
    ///
    /// @param noun what the log calls a learner
    public void dropTimedOut(String noun) {
        long syncLimit = clock.nowNanos() - clock.ticksNanos(settings.syncLimitTicks());
        long initLimit = syncLimit - clock.ticksNanos(settings.initLimitTicks());
        for (Learner learner : List.copyOf(all())) {
            boolean active = learner.isAtLeast(Learner.Stage.ACTIVE);
            if (learner.isInactiveSince(active ? syncLimit : initLimit)) {
                drop(learner, noun, "it has sent nothing within the timeout");
            } else if (active && learner.lagsSince(syncLimit)) {
                drop(learner, noun, "it has not acknowledged a proposal within syncLimit");
            } else if (learner.isStaleSince(initLimit, history.tree().zxid())) {
                // Its pings overtake the backlog, so nothing else would move its clients to a current server.
                drop(learner, noun, "it is behind by more than syncLimit and initLimit together; check its link");
            }
        }
    }

    private void drop(Learner learner, String noun, String reason) {
        outbox.warn("Closed the link to %s %s: %s".formatted(noun, learner.server(), reason));
        drop(learner);
    }
}
