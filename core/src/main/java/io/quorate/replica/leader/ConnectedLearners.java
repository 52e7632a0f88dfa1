package io.quorate.replica.leader;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.PeerMessage;
import io.quorate.replica.Effect;
import io.quorate.replica.LinkId;
import io.quorate.replica.Status;
import io.quorate.replica.state.Membership;
import io.quorate.replica.state.Outbox;
import io.quorate.replica.state.ReplicaClock;
import io.quorate.replica.state.ServerContext;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The links of a leader or observer master, with at most one for each server.
public final class ConnectedLearners {
    private final ServerId self;
    private final Membership membership;
    private final ReplicaClock clock;
    private final Outbox outbox;
    private final Consumer<ServerId> onRemoved;
    private final Map<LinkId, Learner> learners = new TreeMap<>((a, b) -> Long.compare(a.value(), b.value()));

    /// @param onRemoved called when a learner that has sent its id is gone
    public ConnectedLearners(ServerContext context, Consumer<ServerId> onRemoved) {
        self = context.settings().self();
        membership = context.membership();
        clock = context.clock();
        outbox = context.outbox();
        this.onRemoved = onRemoved;
    }

    public void add(LinkId link) {
        learners.put(link, new Learner(link, clock.nowNanos()));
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
        String rejection = learner.rejectionReason(info, self, membership.configurations());
        if (rejection != null) {
            reject(learner, info.server(), rejection);
            return false;
        }
        all().stream()
                .filter(other -> info.server().equals(other.server()))
                .toList()
                .forEach(this::drop);
        learner.onLearnerInfo(info);
        return true;
    }

    public void reject(Learner learner, ServerId server, String reason) {
        outbox.warn("Rejected server %s: %s".formatted(server, reason));
        drop(learner);
    }

    public void send(Learner learner, PeerMessage.FromLeader message) {
        outbox.emit(new Effect.SendToPeer(learner.link(), message));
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
        return Learner.count(all(), membership.config());
    }
}
