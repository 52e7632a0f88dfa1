package io.quorate.simulation.checker;

import io.quorate.model.ServerId;
import io.quorate.protocol.peer.ElectionNotification;
import io.quorate.protocol.peer.ServerState;
import io.quorate.replica.FailoverSettings;
import io.quorate.replica.LinkId;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.report.InvariantViolation;
import io.quorate.zab.quorum.Configurations;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// I-SILENCE for one link to a leader: when the learner may and must suspect the leader, and leave it.
final class FollowerSilence {
    private final TrackedServer learner;
    private final LinkId link;
    private final ServerId leader;
    private final PeerSilence.Time time;
    private final FailoverSettings settings;
    private final PeerSilence silence;

    /// When each other server last reported that it has lost the leader.
    private final Map<ServerId, Long> lostAtNanos = new TreeMap<>();

    private boolean leaderSendsHeartbeats;
    private boolean hasAsked;

    FollowerSilence(
            TrackedServer learner, LinkId link, ServerId leader, PeerSilence.Time time, FailoverSettings settings) {
        this.learner = learner;
        this.link = link;
        this.leader = leader;
        this.time = time;
        this.settings = settings;
        silence = new PeerSilence(time, settings.leaderTimeoutNanos());
    }

    boolean isOn(LinkId other) {
        return link.equals(other);
    }

    void expectHeartbeats() {
        leaderSendsHeartbeats = true;
    }

    void onPacket() {
        silence.onPacket();
        hasAsked = false;
    }

    void onNotification(ServerId from, ElectionNotification notification) {
        if (notification.state() == ServerState.LOOKING
                || notification.suspectsLeader()
                || !notification.vote().leader().equals(leader)) {
            lostAtNanos.put(from, time.nowNanos());
        } else {
            lostAtNanos.remove(from);
        }
    }

    /// The learner asks another server whether it has lost the leader.
    void onQuestion(ServerId to, ElectionNotification question) {
        if (to.equals(leader)
                || !question.vote().leader().equals(leader)
                || !configurations().isVoter(to)) {
            throw Guarantee.I_MSG.violation("server %s follows %s, and sends %s %s", learner, leader, to, question);
        }
        if (learner.isBroadcasting() && !(leaderSendsHeartbeats && silence.isLongEnough())) {
            throw violation("suspects it");
        }
        hasAsked = true;
    }

    /// The learner leaves a leader with which it is synchronized, and only silence can be the reason.
    ///
    /// @return false if the silence has lasted for `syncLimit`
    boolean checkLeaves(long syncLimitNanos) {
        if (silence.nanos() >= syncLimitNanos) {
            return false;
        }
        if (!leaderSendsHeartbeats || !silence.isLongEnough()) {
            throw violation("leaves it");
        }
        if (isVoter() && !hasQuorumLostLeader(settings.leaderTimeoutNanos())) {
            throw violation("leaves it, although no quorum has lost it");
        }
        return true;
    }

    /// The learner has read its clock, and stays with a leader with which it is synchronized.
    void checkStays() {
        if (!leaderSendsHeartbeats || !silence.isOverdue()) {
            return;
        }
        if (!isVoter() || hasQuorumLostLeader(settings.heartbeatNanos())) {
            throw violation("still follows it");
        }
        boolean canAsk = configurations().voterIds().stream()
                .anyMatch(voter -> !voter.equals(leader) && !voter.equals(learner.id()));
        if (canAsk && !hasAsked) {
            throw violation("does not ask the other voters");
        }
    }

    private boolean hasQuorumLostLeader(long withinNanos) {
        List<ServerId> servers = new ArrayList<>(List.of(learner.id()));
        lostAtNanos.forEach((server, nanos) -> {
            if (time.nowNanos() - nanos <= withinNanos) {
                servers.add(server);
            }
        });
        return configurations().isQuorum(servers);
    }

    private boolean isVoter() {
        return configurations().isVoter(learner.id());
    }

    private Configurations configurations() {
        return learner.configFiles.current();
    }

    private InvariantViolation violation(String what) {
        return Guarantee.I_SILENCE.violation(
                "server %s has received nothing from leader %s for %s ms, and %s",
                learner, leader, silence.nanos() / 1_000_000, what);
    }
}
