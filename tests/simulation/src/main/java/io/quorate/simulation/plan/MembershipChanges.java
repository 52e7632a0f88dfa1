package io.quorate.simulation.plan;

import io.quorate.simulation.world.CrashPoint;
import io.quorate.simulation.world.EnsembleSettings;
import io.quorate.simulation.world.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/// Adds reconfigurations, and faults during them, to a plan.
final class MembershipChanges {
    private static final int MAX_VOTERS = 5;
    private static final long OBSERVER_OFFSET = 100;

    private static final List<CrashPoint> POINTS_DURING_RECONFIG = List.of(
            CrashPoint.CONFIGURATIONS_REQUESTED,
            CrashPoint.COMMIT_AND_ACTIVATE,
            CrashPoint.PROPOSAL,
            CrashPoint.ACK,
            CrashPoint.NEW_LEADER,
            CrashPoint.UP_TO_DATE);

    private static final List<CrashPoint> POINTS_DURING_SYNC = List.of(
            CrashPoint.INSTALLATION_REQUESTED,
            CrashPoint.SNAPSHOT_INSTALLED,
            CrashPoint.CONFIGURATIONS_REQUESTED,
            CrashPoint.NEW_LEADER,
            CrashPoint.UP_TO_DATE);

    private MembershipChanges() {}

    /// A spare machine joins, sometimes as an observer first.
    static void join(PlanBuilder builder, long at) {
        Membership membership = builder.setting.membership();
        if (membership.spares() == 0) {
            changeRole(builder, at);
            return;
        }
        RandomGenerator random = builder.random;
        int server = builder.setting.machines() - random.nextInt(membership.spares());
        builder.add(at, ActionType.INSTALL, server);
        long later = at + builder.millis(10);
        if (random.nextBoolean()) {
            builder.add(later, ActionType.ADD_OBSERVER, server);
            later += builder.millis(10);
        }
        builder.add(later, ActionType.ADD_VOTER, server);
    }

    /// A server is removed. It usually keeps running for a while, and is sometimes added again.
    static void leave(PlanBuilder builder, long at) {
        int server = builder.random.nextInt(3) == 0 ? 0 : builder.anyServer();
        builder.add(at, ActionType.REMOVE, server);
        if (builder.random.nextBoolean()) {
            long gone = at + builder.millis(5);
            builder.add(gone, ActionType.KILL, server == 0 ? builder.anyServer() : server);
            builder.add(gone + builder.faultDuration(), ActionType.START, server == 0 ? builder.anyServer() : server);
        }
        if (server != 0 && builder.random.nextBoolean()) {
            builder.add(at + builder.millis(20), ActionType.ADD_VOTER, server);
        }
    }

    static void changeRole(PlanBuilder builder, long at) {
        int server = builder.serverOrLeader();
        builder.add(at, builder.random.nextBoolean() ? ActionType.ADD_VOTER : ActionType.ADD_OBSERVER, server);
        if (builder.random.nextBoolean()) {
            builder.add(at + builder.millis(10), ActionType.ADD_VOTER, server);
        }
    }

    /// A server gets a new address: first the reconfiguration, then a restart. The server may restart before it
    /// has saved the new configuration.
    static void move(PlanBuilder builder, long at) {
        if (builder.random.nextBoolean()) {
            changePorts(builder, at);
            return;
        }
        int server = builder.anyServer();
        builder.add(at, ActionType.MOVE, server);
        long restart = at + builder.millis(4);
        builder.add(restart, ActionType.KILL, server);
        builder.add(restart + builder.millis(3), ActionType.START, server);
    }

    /// Some or all servers get new ports. One server may be down and miss the change.
    private static void changePorts(PlanBuilder builder, long at) {
        RandomGenerator random = builder.random;
        int servers = builder.setting.servers();
        if (random.nextInt(3) == 0) {
            int away = builder.anyServer();
            builder.add(at, ActionType.KILL, away);
            builder.add(at + builder.faultDuration(), ActionType.START, away);
        }
        long[] some = LongStream.rangeClosed(1, servers)
                .filter(_ -> random.nextInt(4) > 0)
                .toArray();
        builder.add(at + 1, ActionType.PORTS, some.length == 0 ? new long[] {0} : some);
    }

    /// Replaces the whole member list.
    static void replace(PlanBuilder builder, long at) {
        RandomGenerator random = builder.random;
        int machines = builder.setting.machines();
        for (int i = 0; i < builder.setting.membership().spares(); i++) {
            builder.add(at, ActionType.INSTALL, machines - i);
        }
        int voters = 1 + random.nextInt(Math.min(MAX_VOTERS, machines));
        int first = random.nextInt(machines);
        List<Long> list = new ArrayList<>();
        list.add(random.nextInt(3) == 0 ? 1L + random.nextInt(3) : 0L);
        for (int i = 0; i < voters + (voters < machines ? random.nextInt(2) : 0); i++) {
            list.add((i < voters ? 0 : OBSERVER_OFFSET) + 1 + (first + i) % machines);
        }
        builder.add(
                at + builder.millis(10),
                ActionType.MEMBERS,
                list.stream().mapToLong(Long::longValue).toArray());
    }

    /// A server crashes during a reconfiguration.
    static void crashDuringChange(PlanBuilder builder, long at) {
        RandomGenerator random = builder.random;
        int server = random.nextInt(2) == 0 ? 0 : builder.anyServer();
        int point = builder.anyOf(POINTS_DURING_RECONFIG);
        MachineFaults.crashAt(builder, at, server, point);
        change(builder, at + 1);
        MachineFaults.startRepeatedly(builder, at, server);
    }

    /// The leader proposes a reconfiguration that reaches few servers or none.
    static void uncommittedChange(PlanBuilder builder, long at) {
        if (builder.random.nextBoolean()) {
            builder.add(at, ActionType.PARTITION, 0, builder.anyServer());
        } else {
            builder.add(at, ActionType.CUT_OFF_AT, 0, CrashPoint.CONFIGURATIONS_REQUESTED.number());
        }
        if (builder.random.nextBoolean()) {
            change(builder, at + builder.millis(1));
        } else {
            promote(builder, at + builder.millis(1));
        }
        long end = at + builder.millis(builder.setting.syncLimitTicks()) + 1;
        if (builder.random.nextBoolean()) {
            builder.add(end, builder.killOrPower(), 0);
        }
        builder.add(end + builder.millis(5), ActionType.HEAL);
        builder.add(end + builder.faultDuration(), ActionType.START, 0);
    }

    /// The leader of three voters proposes to remove one, is cut off, and returns only after the
    /// storm. Unless it removes itself, the proposed configuration has no quorum without it. This
    /// must come last: a later election or reconfiguration would free a server that is stuck.
    static void endWithAbandonedChange(PlanBuilder builder) {
        long tick = builder.setting.tickMillis();
        long at = builder.millis() - (builder.setting.syncLimitTicks() + 5) * tick;
        long healed = at - 20 * tick;
        if (builder.setting.servers() < 3 || healed < 0) {
            return;
        }
        builder.add(healed, ActionType.HEAL);
        builder.add(healed, ActionType.START, 0);
        builder.add(healed + 10 * tick, ActionType.MEMBERS, 0, 1, 2, 3);
        builder.add(at, ActionType.CUT_OFF_AT, 0, CrashPoint.CONFIGURATIONS_REQUESTED.number());
        builder.add(at, ActionType.REMOVE, 1 + builder.random.nextInt(3));
    }

    /// Only the leader logs its own removal, and then all servers restart. It has the longest history, so it is elected
    /// although the configuration that it then activates lacks it.
    static void electRemovedLeader(PlanBuilder builder, RandomGenerator random) {
        EnsembleSettings setting = builder.setting;
        long at = random.nextLong(builder.millis());
        builder.add(at, ActionType.CUT_OFF_AT, 0, CrashPoint.CONFIGURATIONS_REQUESTED.number());
        builder.add(at, ActionType.REMOVE, 0);
        // The operator needs a session first.
        long logged = at + 12 * (setting.latencyMicros() + setting.flushMicros()) / 1000 + 10;
        builder.add(logged, ActionType.POWER_ALL);
        builder.add(logged, ActionType.HEAL);
        for (int server = 1; server <= setting.machines(); server++) {
            builder.add(logged + 1, ActionType.START, server);
        }
    }

    /// An observer becomes a voter.
    private static void promote(PlanBuilder builder, long at) {
        int observers = builder.setting.membership().observers();
        int server = observers == 0
                ? builder.anyServer()
                : builder.setting.servers() + 1 + builder.random.nextInt(observers);
        builder.add(at, ActionType.ADD_VOTER, server);
    }

    /// A server misses a reconfiguration, and crashes again while it catches up.
    static void missedChange(PlanBuilder builder, long at) {
        int server = builder.anyServer();
        builder.add(at, ActionType.KILL, server);
        change(builder, at + 1);
        long back = at + builder.faultDuration();
        MachineFaults.crashAt(builder, back, server, builder.anyOf(POINTS_DURING_SYNC));
        for (int i = 0; i < 3; i++) {
            builder.add(back, ActionType.START, server);
            back += 1 + builder.faultDuration();
        }
    }

    /// Some disks are slow during a reconfiguration, then all servers lose power. A joining or leaving server
    /// may then have more txns than the voters.
    static void powerFailureDuringChange(PlanBuilder builder, long at) {
        RandomGenerator random = builder.random;
        int machines = builder.setting.machines();
        for (int server = 1; server <= machines; server++) {
            if (random.nextBoolean()) {
                builder.add(at, ActionType.SLOW_DISK, server, 20 + random.nextInt(200));
            }
        }
        change(builder, at);
        long millis = 1 + builder.millis(12);
        for (int i = 0; i < 30; i++) {
            builder.operate(at + random.nextLong(millis));
        }
        builder.add(at + millis, ActionType.REPAIR_DISK, 0);
        MachineFaults.powerAll(builder, at + millis);
    }

    /// The only voter has a slow disk, and crashes while another server is added or replaces it. The other
    /// server may then have more txns.
    static void changeOfSingleVoter(PlanBuilder builder, long at) {
        RandomGenerator random = builder.random;
        int only = builder.anyServer();
        int other = builder.serverOtherThan(only);
        builder.add(at, ActionType.MEMBERS, 0, only);
        long later = at + builder.millis(20);
        builder.add(later, ActionType.SLOW_DISK, only, 20 + random.nextInt(200));
        if (random.nextBoolean()) {
            builder.add(later, ActionType.ADD_VOTER, other);
        } else {
            builder.add(later, ActionType.MEMBERS, 0, other);
        }
        for (int i = 0; i < 30; i++) {
            builder.operate(later + builder.millis(5));
        }
        builder.add(later + builder.millis(4), ActionType.CRASH_AT, only, CrashPoint.LOG_FLUSHED.number(), 0);
        long back = later + builder.millis(10);
        builder.add(back, ActionType.REPAIR_DISK, only);
        builder.add(back, ActionType.START, only);
    }

    private static void change(PlanBuilder builder, long at) {
        switch (builder.random.nextInt(4)) {
            case 0 -> leave(builder, at);
            case 1 -> changeRole(builder, at);
            case 2 -> join(builder, at);
            default -> replace(builder, at);
        }
    }

    /// Several reconfigurations in quick succession.
    static void burst(PlanBuilder builder, long at) {
        long time = at;
        for (int i = 2 + builder.random.nextInt(5); i > 0; i--) {
            change(builder, time);
            time += builder.millis(4);
        }
    }

    /// The observers are partitioned from the voters.
    static void partitionObservers(PlanBuilder builder, long at) {
        Membership membership = builder.setting.membership();
        if (membership.observers() == 0) {
            changeRole(builder, at);
            return;
        }
        long first = builder.setting.servers() + 1L;
        long[] side = LongStream.range(first, first + membership.observers()).toArray();
        builder.add(at, ActionType.PARTITION, side);
        builder.add(at + builder.faultDuration(), ActionType.HEAL);
    }
}
