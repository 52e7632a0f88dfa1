package io.quorate.simulation.plan;

import io.quorate.simulation.world.CrashPoint;
import io.quorate.simulation.world.Damage;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Adds the loss of data to a plan: on one server or on several, with further faults while they rejoin.
final class Disasters {
    /// The approximate duration of a start and an election.
    private static final long START_MILLIS = 2500;

    /// Setting the files aside and installing a snapshot take fewer disk operations.
    private static final int REJOIN_OPERATIONS = 40;

    private static final List<CrashPoint> REJOIN_POINTS = List.of(
            CrashPoint.LEARNER_INFO,
            CrashPoint.LEADER_INFO,
            CrashPoint.REJOIN_REQUESTED,
            CrashPoint.REJOIN_REQUESTED,
            CrashPoint.REJOIN_REQUESTED,
            CrashPoint.ROSTER_REQUESTED,
            CrashPoint.EPOCHS_SAVED,
            CrashPoint.ACK_EPOCH,
            CrashPoint.SNAPSHOT_RECEIVED,
            CrashPoint.SNAPSHOT_INSTALLED,
            CrashPoint.NEW_LEADER,
            CrashPoint.ACK,
            CrashPoint.UP_TO_DATE);

    private Disasters() {}

    /// One server or a minority loses its data.
    static void loseMinority(PlanBuilder builder, long at) {
        int count = 1 + builder.random.nextInt(Math.max(1, (builder.setting.machines() - 1) / 2));
        for (int server : some(builder, count)) {
            loseData(builder, at, server);
            startWithFaults(builder, at + 2 + builder.faultDuration(), server);
        }
    }

    /// A file is damaged while the server runs. The server may need it for a learner, a truncation or its next start.
    static void hiddenDamage(PlanBuilder builder, long at) {
        int server = builder.anyServer();
        builder.add(at, ActionType.DAMAGE, server, 0);
        int learner = builder.serverOtherThan(server);
        builder.add(at, ActionType.KILL, learner);
        long time = at + builder.faultDuration();
        builder.add(time, ActionType.START, learner);
        time += builder.faultDuration();
        builder.add(time, builder.killOrPower(), server);
        startWithFaults(builder, time + 1, server);
    }

    /// Some servers miss txns, and then are a majority together with a server that has lost them.
    static void outvote(PlanBuilder builder, long at) {
        List<Integer> servers = some(builder, 1 + builder.setting.servers() / 2);
        servers.stream().skip(1).forEach(stale -> builder.add(at, ActionType.KILL, stale));
        long time = at + START_MILLIS + builder.millis(4);
        for (int i = 0; i < 10; i++) {
            builder.operate(time - builder.random.nextLong(START_MILLIS / 2));
        }
        builder.add(time, ActionType.POWER_ALL);
        if (builder.random.nextBoolean()) {
            goBack(builder, at, time, servers.getFirst());
        } else {
            loseData(builder, time, servers.getFirst());
        }
        for (int server : servers) {
            builder.add(time + 2 + builder.millis(1), ActionType.START, server);
        }
        builder.add(time + START_MILLIS + builder.faultDuration(), ActionType.START, 0);
    }

    /// The leader is cut off or paused just when a rejoining server reaches it.
    static void staleLeader(PlanBuilder builder, long at) {
        int server = builder.anyServer();
        loseData(builder, at, server);
        builder.add(at + 2, ActionType.START, server);
        long time = at + builder.random.nextLong(START_MILLIS);
        switch (builder.random.nextInt(3)) {
            case 0 -> builder.add(time, ActionType.PARTITION, 0, server);
            case 1 -> builder.add(time, ActionType.FREEZE, 0, builder.faultDuration());
            default -> builder.add(time, ActionType.HAND_OVER, 0, 0);
        }
        builder.add(time + builder.faultDuration(), ActionType.HEAL);
    }

    /// A server loses its data just after it has promised a new epoch, or acknowledged a txn.
    static void lostPromise(PlanBuilder builder, long at) {
        int server = builder.anyServer();
        CrashPoint point = builder.random.nextBoolean() ? CrashPoint.ACK_EPOCH : CrashPoint.ACK;
        builder.add(at, ActionType.CRASH_AT, server, point.number(), 1);
        builder.add(at, ActionType.PARTITION, 0);
        builder.add(at, ActionType.BREAK, 0, server, server);
        long time = at + builder.millis(builder.setting.syncLimitTicks() + 2);
        loseData(builder, time, server);
        builder.add(time + 2, ActionType.START, server);
        builder.add(time + builder.millis(3), ActionType.HEAL);
    }

    /// The files of any number of servers are damaged at once.
    static void damageMany(PlanBuilder builder, long at) {
        builder.add(at, ActionType.POWER_ALL);
        for (int server : some(builder, 1 + builder.random.nextInt(builder.setting.machines()))) {
            for (int i = builder.random.nextInt(3); i >= 0; i--) {
                builder.add(at + 1, ActionType.DAMAGE_ANY, server, builder.random.nextInt(Damage.COUNT));
            }
        }
        builder.add(at + 2 + builder.millis(2), ActionType.START, 0);
    }

    /// An operator gives up some servers, usually a majority, and recovers from the others. Each lost server is
    /// replaced or comes back, perhaps before the survivor.
    static void recover(PlanBuilder builder, long at) {
        RandomGenerator random = builder.random;
        int machines = builder.setting.machines();
        List<Integer> lost = some(builder, machines - 1 - (random.nextBoolean() ? 0 : random.nextInt(machines)));
        lost.forEach(server -> builder.add(at, ActionType.POWER, server));
        long time = at + 1 + builder.faultDuration();
        LongStream options = LongStream.of(builder.faultDuration(), random.nextInt(2));
        LongStream servers =
                lost.stream().mapToLong(server -> server + (random.nextBoolean() ? ActionType.REPLACED : 0));
        builder.add(
                time, ActionType.RECOVER, LongStream.concat(options, servers).toArray());
        lost.forEach(server -> startWithFaults(builder, time + 1 + builder.faultDuration(), server));
    }

    private static void loseData(PlanBuilder builder, long at, int server) {
        builder.add(at, builder.killOrPower(), server);
        if (builder.random.nextInt(5) == 0) {
            goBack(builder, at, at, server);
            return;
        }
        if (builder.random.nextInt(3) == 0) {
            builder.add(at + 1, ActionType.EMPTY, server);
            return;
        }
        for (int i = builder.random.nextInt(3); i >= 0; i--) {
            builder.add(at + 1, ActionType.DAMAGE, server, builder.random.nextInt(Damage.COUNT));
        }
    }

    /// Restores a stopped server at `at` from a copy that was taken before `copiedBy`.
    private static void goBack(PlanBuilder builder, long copiedBy, long at, int server) {
        long copiedAt = Math.max(0, copiedBy - START_MILLIS - builder.millis(8));
        builder.add(copiedAt, ActionType.COPY, server);
        if (builder.random.nextBoolean()) {
            builder.operate(copiedAt + 1);
        } else {
            builder.add(copiedAt, ActionType.KILL, server);
            builder.add(copiedAt + 1, ActionType.START, server);
        }
        builder.add(at + 1, ActionType.ROLL_BACK, server);
    }

    /// Starts a server, which may then crash or be cut off at any step of rejoining, also repeatedly.
    private static void startWithFaults(PlanBuilder builder, long at, int server) {
        RandomGenerator random = builder.random;
        long time = at;
        for (int i = random.nextInt(4); i > 0; i--) {
            int point = builder.anyOf(REJOIN_POINTS);
            boolean isCutOff = random.nextInt(5) == 0;
            if (isCutOff) {
                builder.add(time, ActionType.CUT_OFF_AT, server, point);
            } else {
                int moment = random.nextBoolean() ? random.nextInt(2) : 2 + random.nextInt(REJOIN_OPERATIONS);
                builder.add(time, ActionType.CRASH_AT, server, point, moment);
            }
            builder.add(time, ActionType.START, server);
            time += START_MILLIS + builder.millis(3);
            if (isCutOff) {
                builder.add(time, ActionType.HEAL);
            }
        }
        builder.add(time, ActionType.START, server);
    }

    /// Distinct random servers, at most all.
    private static List<Integer> some(PlanBuilder builder, int count) {
        int size = Math.clamp(count, 0, builder.setting.machines());
        return Stream.generate(builder::anyServer).distinct().limit(size).toList();
    }
}
