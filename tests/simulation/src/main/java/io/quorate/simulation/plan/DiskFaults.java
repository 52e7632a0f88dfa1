package io.quorate.simulation.plan;

/// Adds disk faults to a plan.
final class DiskFaults {
    /// The approximate duration of a server start.
    private static final long BOOT_MILLIS = 1500;

    /// A slowdown factor with which no flush completes before the disk is repaired.
    static final int STALLED = 1_000_000;

    private DiskFaults() {}

    /// A third of the slow disks stall completely.
    static void slowDisk(PlanBuilder builder, long at) {
        int server = builder.serverOrLeader();
        int times = 3 + builder.random.nextInt(100);
        builder.add(at, ActionType.SLOW_DISK, server, times % 3 == 0 ? STALLED : times);
        builder.add(at + builder.faultDuration(), ActionType.REPAIR_DISK, server);
    }

    static void failDisk(PlanBuilder builder, long at) {
        int server = builder.serverOrLeader();
        builder.add(at, ActionType.FAIL_DISK, server, 1 + builder.random.nextInt(20));
        long repaired = at + builder.faultDuration();
        builder.add(repaired, ActionType.REPAIR_DISK, server);
        builder.add(repaired + builder.millis(3), ActionType.START, server);
    }

    static void fillDisk(PlanBuilder builder, long at) {
        int server = builder.serverOrLeader();
        builder.add(at, ActionType.FILL_DISK, server, builder.random.nextInt(8000));
        long repaired = at + builder.faultDuration();
        builder.add(repaired, ActionType.REPAIR_DISK, server);
        builder.add(repaired + builder.millis(3), ActionType.START, server);
    }

    static void flip(PlanBuilder builder, long at) {
        damage(builder, at, ActionType.FLIP);
    }

    static void wipe(PlanBuilder builder, long at) {
        damage(builder, at, ActionType.WIPE);
    }

    /// If the server refuses to start, it gets an empty disk. If it starts, a purge follows, which must not
    /// count a damaged snapshot as retained.
    private static void damage(PlanBuilder builder, long at, ActionType actionType) {
        int server = builder.anyServer();
        builder.add(at, ActionType.POWER, server);
        long later = at + builder.faultDuration();
        builder.add(later, actionType, server);
        builder.add(later + 1, ActionType.START, server);
        builder.add(later + BOOT_MILLIS + builder.millis(3), ActionType.PURGE, server, 1);
        long last = later + 1 + 5L * builder.setting.tickMillis() + builder.faultDuration();
        builder.add(last, ActionType.REPLACE_DISK, server);
        builder.add(last + 1, ActionType.START, server);
    }

    static void purge(PlanBuilder builder, long at) {
        builder.add(at, ActionType.PURGE, builder.serverOrLeader(), 1 + builder.random.nextInt(4));
    }
}
