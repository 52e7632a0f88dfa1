package io.quorate.simulation.plan;

import io.quorate.simulation.world.CrashPoint;

/// Adds process, power and clock faults to a plan.
final class MachineFaults {
    private MachineFaults() {}

    static void kill(PlanBuilder builder, long at) {
        int server = builder.serverOrLeader();
        builder.add(at, ActionType.KILL, server);
        builder.add(at + builder.faultDuration(), ActionType.START, server);
    }

    static void power(PlanBuilder builder, long at) {
        int server = builder.serverOrLeader();
        builder.add(at, ActionType.POWER, server);
        builder.add(at + builder.faultDuration(), ActionType.START, server);
    }

    static void powerInside(PlanBuilder builder, long at) {
        int server = builder.serverOrLeader();
        builder.add(at, ActionType.POWER_INSIDE, server, diskOperation(builder));
        powerCycle(builder, at + builder.faultDuration(), server);
    }

    /// A power failure during startup, or during the following election or synchronization.
    static void powerInsideStart(PlanBuilder builder, long at) {
        int server = builder.serverOrLeader();
        builder.add(at, builder.killOrPower(), server);
        long start = at + 1 + builder.faultDuration();
        builder.add(start, ActionType.POWER_INSIDE, server, 1 + builder.random.nextInt(40));
        builder.add(start, ActionType.START, server);
        powerCycle(builder, start + 1 + builder.faultDuration(), server);
    }

    /// A kill during a disk operation: the next process still sees the unsynced data. A power failure may
    /// follow.
    static void killInside(PlanBuilder builder, long at) {
        int server = builder.serverOrLeader();
        builder.add(at, ActionType.KILL_INSIDE, server, diskOperation(builder));
        long start = at + 1 + builder.faultDuration();
        builder.add(start, ActionType.KILL, server);
        builder.add(start + 1, ActionType.START, server);
        if (builder.random.nextBoolean()) {
            powerCycle(builder, start + 2 + builder.faultDuration(), server);
        }
    }

    static void crashAt(PlanBuilder builder, long at) {
        int server = builder.serverOrLeader();
        crashAt(builder, at, server, builder.random.nextInt(CrashPoint.COUNT));
        startRepeatedly(builder, at, server);
    }

    /// The server may reach its crash point much later, so several restarts are scheduled.
    static void startRepeatedly(PlanBuilder builder, long at, int server) {
        long time = at;
        for (int i = 0; i < 3; i++) {
            time += 1 + builder.faultDuration();
            builder.add(time, ActionType.START, server);
        }
    }

    /// Half of the crashes happen during one of the disk operations that follow the point.
    static void crashAt(PlanBuilder builder, long at, int server, int point) {
        builder.add(
                at,
                ActionType.CRASH_AT,
                server,
                point,
                builder.random.nextBoolean() ? builder.random.nextInt(2) : 2 + builder.random.nextInt(12));
    }

    static void powerAll(PlanBuilder builder, long at) {
        builder.add(at, ActionType.POWER_ALL);
        for (int server = 1; server <= builder.setting.machines(); server++) {
            builder.add(
                    at + (builder.random.nextInt(4) == 0 ? builder.faultDuration() : builder.millis(2)),
                    ActionType.START,
                    server);
        }
    }

    static void freeze(PlanBuilder builder, long at) {
        builder.add(at, ActionType.FREEZE, builder.serverOrLeader(), builder.faultDuration());
    }

    /// Clock drift, a clock jump, or a backward jump followed by a restart.
    static void clocks(PlanBuilder builder, long at) {
        int server = builder.anyServer();
        switch (builder.random.nextInt(3)) {
            case 0 -> builder.add(at, ActionType.CLOCK_DRIFT, server, builder.random.nextLong(-2000, 2000));
            case 1 -> builder.add(at, ActionType.CLOCK_JUMP, server, builder.random.nextLong(-100_000, 100_000));
            default -> {
                builder.add(at, ActionType.CLOCK_JUMP, server, -builder.random.nextLong(400_000));
                builder.add(at, ActionType.KILL, server);
                builder.add(at + builder.millis(3), ActionType.START, server);
            }
        }
    }

    private static int diskOperation(PlanBuilder builder) {
        return 1 + builder.random.nextInt(builder.random.nextBoolean() ? 6 : 60);
    }

    private static void powerCycle(PlanBuilder builder, long at, int server) {
        builder.add(at, ActionType.POWER, server);
        builder.add(at + 1, ActionType.START, server);
    }
}
