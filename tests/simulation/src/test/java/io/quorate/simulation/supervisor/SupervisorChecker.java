package io.quorate.simulation.supervisor;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.quorate.model.ServerId;
import io.quorate.simulation.report.Guarantee;
import io.quorate.simulation.world.World;
import io.quorate.zab.quorum.EnsembleConfig;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Checks `I-STOP-QUORUM`, `I-STOP-ENDS` and `I-TEMPORARY` by what the processes do, and not by what the leader
/// reports about them.
final class SupervisorChecker {
    /// A server that has failed may still be counted on for this long: a tick, and delays of the network.
    private static final long NOTICE_MILLIS = 5_000;

    /// A restarted server may be taken for a stopping one until it has served for this long.
    private static final long SETTLE_MILLIS = 2_000;

    /// The longest needless wait without faults: `initLimit`, a request that times out, and the session of an
    /// earlier stop.
    private static final long MAX_WAIT_MILLIS = SupervisorRun.INIT_MILLIS + 25_000;

    private final World world;
    private final Map<ServerId, SupervisedProcess> processes;
    private final Map<ServerId, Long> lastWorkedMillis = new HashMap<>();
    private final Map<ServerId, Long> lastIdleMillis = new HashMap<>();
    private final Set<SupervisedProcess> settled = new HashSet<>();

    /// When each server was last in sync for so long that every leader must have seen it.
    private final Map<ServerId, Long> lastPresentMillis = new HashMap<>();

    /// The servers that were asked to stop, and have not settled in a new process since. Until then, the former
    /// process's request to leave may still be committed.
    private final Set<ServerId> asked = new HashSet<>();

    /// The servers that have stopped while a quorum depended on that being safe.
    private final Set<ServerId> spared = new HashSet<>();

    private EnsembleConfig config;
    private long mayStopSinceMillis;

    /// @param processes a view of the running processes
    SupervisorChecker(World world, Map<ServerId, SupervisedProcess> processes) {
        this.world = world;
        this.processes = processes;
        config = world.config();
    }

    private long nowMillis() {
        return world.scheduler().nowNanos() / MILLISECONDS.toNanos(1);
    }

    /// Call several times per second.
    ///
    /// @param isCalm whether network, disks and processes are free of faults
    void check(boolean isCalm) {
        observe();
        if (!isCalm || !someServerMayStop()) {
            mayStopSinceMillis = nowMillis();
        } else if (nowMillis() - mayStopSinceMillis > MAX_WAIT_MILLIS) {
            throw Guarantee.I_STOP_ENDS.violation(
                    "the servers %s still wait to stop", running(SupervisedProcess::isAskedToStop));
        }
    }

    void onAskedToStop(ServerId server) {
        asked.add(server);
    }

    /// Also call before a fault: the server may have begun to work since the last check.
    void observe() {
        for (ServerId server : SupervisorRun.SERVERS) {
            SupervisedProcess process = processes.get(server);
            if (process == null || !process.isWorking()) {
                lastIdleMillis.put(server, nowMillis());
                continue;
            }
            lastWorkedMillis.put(server, nowMillis());
            spared.remove(server);
            if (nowMillis() - lastIdleMillis.getOrDefault(server, 0L) > SETTLE_MILLIS) {
                settled.add(process);
                if (!process.isAskedToStop()) {
                    asked.remove(server);
                }
                if (process.status().inSync().contains(server)) {
                    lastPresentMillis.put(server, nowMillis());
                }
            }
        }
        EnsembleConfig newest = world.operatorView().newest();
        if (newest.version() != config.version()) {
            checkChange(newest);
            config = newest;
        }
    }

    private void checkChange(EnsembleConfig next) {
        for (ServerId server : SupervisorRun.SERVERS) {
            if (next.isVoter(server) && !config.isVoter(server)) {
                world.counters().count(SupervisorRun.JOINED);
            } else if (config.isVoter(server) && !next.isVoter(server)) {
                checkRemoval(server);
            }
        }
        // A server that has stopped and is back may have acknowledged the change before it serves.
        List<ServerId> back = running(process -> spared.contains(process.id()));
        if (config.isQuorum(available())
                && !next.isQuorum(servers(server -> hasJustWorked(server) || back.contains(server)))
                && next.isQuorum(servers(server -> hasJustWorked(server) || spared.contains(server)))) {
            throw Guarantee.I_STOP_QUORUM.violation(
                    "the voters become %s, but %s have stopped", next.voterIds(), spared);
        }
    }

    private void checkRemoval(ServerId server) {
        if (SupervisorRun.PERMANENT.contains(server)) {
            throw Guarantee.I_TEMPORARY.violation("the permanent server %s is removed", server);
        }
        long absentMillis = nowMillis() - lastPresentMillis.getOrDefault(server, 0L);
        if (!asked.contains(server) && absentMillis < 3 * SupervisorRun.INIT_MILLIS - NOTICE_MILLIS) {
            throw Guarantee.I_TEMPORARY.violation(
                    "server %s is removed, but was in sync %d ms ago", server, absentMillis);
        }
        world.counters().count(asked.contains(server) ? SupervisorRun.LEFT : SupervisorRun.REMOVED);
    }

    /// The process has ended its wait.
    void onMayStop(SupervisedProcess process) {
        observe();
        ServerId self = process.id();
        // A killed process stays in `processes` until the supervisor's next step, but its peers know at once.
        boolean hadQuorum =
                config.isQuorum(running(other -> world.machine(other.id()).isUp() && hasJustWorked(other.id())));
        boolean allStop = running(other -> !other.isAskedToStop() && settled.contains(other)).stream()
                .noneMatch(other -> config.isVoter(other) && hasJustWorked(other));
        boolean hadLeader = hasJustWorked(self);
        lastWorkedMillis.remove(self);
        mayStopSinceMillis = nowMillis();
        if (allStop) {
            world.counters().count(SupervisorRun.ALL_STOPPED);
        } else if (hadQuorum && hadLeader) {
            world.counters().count(SupervisorRun.SPARED);
            spared.add(self);
            List<ServerId> following = running(SupervisedProcess::isFollowing);
            if (!config.isQuorum(
                    servers(other -> hasJustWorked(other) || (!other.equals(self) && following.contains(other))))) {
                throw Guarantee.I_STOP_QUORUM.violation(
                        "server %s stops, and leaves only %s of the voters %s", self, available(), config.voterIds());
            }
        }
    }

    /// Whether all running voters are to stop, or else the first in any order of the waiting ones is not needed.
    private boolean someServerMayStop() {
        List<ServerId> waiting = running(SupervisedProcess::isAskedToStop);
        if (waiting.isEmpty()) {
            return false;
        }
        List<ServerId> working = running(SupervisedProcess::isWorking);
        return running(process -> !process.isAskedToStop()).isEmpty()
                || waiting.stream().allMatch(server -> isQuorumWithout(server, working));
    }

    /// A temporary voter takes its vote with it.
    private boolean isQuorumWithout(ServerId server, List<ServerId> working) {
        long others = working.stream()
                .filter(other -> config.isVoter(other) && !other.equals(server))
                .count();
        boolean leaves = config.isVoter(server) && !SupervisorRun.PERMANENT.contains(server);
        return 2 * others > config.voters() - (leaves ? 1 : 0);
    }

    /// Includes servers that have failed too recently for the others to know.
    private List<ServerId> available() {
        return servers(this::hasJustWorked);
    }

    private boolean hasJustWorked(ServerId server) {
        Long last = lastWorkedMillis.get(server);
        return last != null && nowMillis() - last < NOTICE_MILLIS;
    }

    private List<ServerId> running(Predicate<SupervisedProcess> filter) {
        return processes.values().stream()
                .filter(process -> !process.isStopping() && filter.test(process))
                .map(SupervisedProcess::id)
                .toList();
    }

    private static List<ServerId> servers(Predicate<ServerId> filter) {
        return SupervisorRun.SERVERS.stream().filter(filter).toList();
    }
}
