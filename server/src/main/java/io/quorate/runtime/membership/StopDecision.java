package io.quorate.runtime.membership;

import io.quorate.model.ServerId;
import io.quorate.runtime.failover.StopVerdict;
import io.quorate.zab.quorum.EnsembleConfig;
import io.quorate.zab.quorum.Member;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// What a voter that was asked to stop does next, if the ensemble is to go on.
enum StopDecision {
    STOP,
    /// Remove itself from the ensemble, and then stop.
    LEAVE,
    WAIT;

    /// @param inSync the voters that keep up with the leader; not empty
    /// @param stopping the servers that were asked to stop, in their order, including `self`
    /// @param temporary whether `self` leaves the ensemble when it stops
    static StopDecision of(
            EnsembleConfig config, List<ServerId> inSync, List<ServerId> stopping, ServerId self, boolean temporary) {
        List<ServerId> gone = stopping.subList(0, stopping.indexOf(self) + 1);
        List<ServerId> remaining =
                inSync.stream().filter(server -> !gone.contains(server)).toList();
        if (temporary && config.groups() == null) {
            SortedMap<ServerId, Member> others = new TreeMap<>(config.members());
            others.remove(self);
            return new EnsembleConfig(others, 0).isQuorum(remaining) ? LEAVE : WAIT;
        }
        boolean waitingIsUseless = StopVerdict.of(config, inSync, self).answer() == StopVerdict.Answer.NEVER;
        return waitingIsUseless || config.isQuorum(remaining) ? STOP : WAIT;
    }
}
