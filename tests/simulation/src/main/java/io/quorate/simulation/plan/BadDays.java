package io.quorate.simulation.plan;

import io.quorate.replica.FailoverSettings;
import io.quorate.replica.GuardSettings;
import io.quorate.simulation.world.CrashPoint;
import io.quorate.simulation.world.EnsembleSettings;
import java.util.random.RandomGenerator;

/// Plans with the shipped settings, one fault at a time, and no clients but those of a lock. Unlike in other storms,
/// it is clear what an application may expect.
public final class BadDays {
    /// ZooKeeper's clients do not notice such a pause of the leader.
    private static final int SHORT_PAUSE_MILLIS = 1100;

    private static final int DAY_MILLIS = 120_000;
    private static final int CALM_START_MILLIS = 5000;
    private static final int SHORT_HANG_MILLIS = 8000;
    private static final int LONG_FAULT_MILLIS = 14_000;

    private static final int BUSY_DAY_SEEDS = 5;
    private static final int IMPORT_MILLIS = 20_000;
    private static final int THIN_LINK_BYTES = 200_000;

    private BadDays() {}

    public static boolean isBadDay(Plan plan) {
        return plan.clients() == 0;
    }

    /// Whether the only faults are load, short pauses, or disks that hang for less than `syncLimit`.
    public static boolean isMild(Plan plan) {
        return isBadDay(plan)
                && plan.actions().stream().allMatch(action -> switch (action.actionType()) {
                    case START, LIMIT, REPAIR_DISK, IMPORT, SLOW_CPU -> true;
                    case FREEZE -> action.argument(1) <= SHORT_PAUSE_MILLIS;
                    case SLOW_DISK -> isRepairedSoon(plan, action.atMillis());
                    default -> false;
                });
    }

    public static boolean has(Plan plan, ActionType type) {
        return plan.actions().stream().anyMatch(action -> action.actionType() == type);
    }

    private static boolean isRepairedSoon(Plan plan, long fromMillis) {
        return plan.actions().stream()
                .anyMatch(action -> action.actionType() == ActionType.REPAIR_DISK
                        && action.atMillis() > fromMillis
                        && action.atMillis() <= fromMillis + SHORT_HANG_MILLIS);
    }

    static Plan of(long seed, int servers, RandomGenerator random) {
        EnsembleSettings.Builder settings = new EnsembleSettings.Builder();
        settings.servers = servers;
        settings.guards = new GuardSettings(true, 0);
        settings.latencyMicros = random.nextBoolean() ? 300 : 10_000;
        settings.failover = random.nextInt(3) == 0 ? FailoverSettings.DEFAULT : FailoverSettings.EARLY_ELECTIONS;
        if (seed % BUSY_DAY_SEEDS == 0) {
            return busyDay(seed, settings, random);
        }
        PlanBuilder builder = new PlanBuilder(random, settings.build());
        builder.add(0, ActionType.START, 0);
        int kind = random.nextInt(4);
        for (long at = CALM_START_MILLIS; at < DAY_MILLIS; ) {
            at += switch (kind) {
                case 0 -> pauseLeader(builder, at);
                case 1 -> changeLeader(builder, at);
                case 2 -> hangDisk(builder, at);
                default -> loseServer(builder, at);
            };
        }
        if (random.nextInt(3) == 0) {
            builder.add(CALM_START_MILLIS / 2, ActionType.LIMIT, 1);
        }
        return new Plan(seed, builder.setting, 0, DAY_MILLIS, builder.actions());
    }

    /// The import is a queue of up to six seconds on each link.
    private static Plan busyDay(long seed, EnsembleSettings.Builder settings, RandomGenerator random) {
        settings.bytesPerSecond = THIN_LINK_BYTES;
        PlanBuilder builder = new PlanBuilder(random, settings.build());
        builder.add(0, ActionType.START, 0);
        builder.add(CALM_START_MILLIS, ActionType.SLOW_CPU, builder.anyServer(), random.nextInt(2000));
        builder.add(
                CALM_START_MILLIS,
                ActionType.IMPORT,
                builder.anyServer(),
                random.nextInt(10_000, 20_000),
                IMPORT_MILLIS);
        return new Plan(seed, builder.setting, 0, DAY_MILLIS / 2, builder.actions());
    }

    // Each of these returns the time until the next fault.

    /// Many pauses end while the followers replace the leader.
    private static long pauseLeader(PlanBuilder builder, long at) {
        builder.add(at, ActionType.FREEZE, 0, builder.random.nextInt(600, SHORT_PAUSE_MILLIS));
        return builder.random.nextInt(4000, 12_000);
    }

    private static long hangDisk(PlanBuilder builder, long at) {
        builder.add(at, ActionType.SLOW_DISK, builder.serverOrLeader(), DiskFaults.STALLED);
        builder.add(at + builder.random.nextInt(1000, SHORT_HANG_MILLIS), ActionType.REPAIR_DISK, 0);
        return SHORT_HANG_MILLIS + CALM_START_MILLIS;
    }

    /// The server is back before the next one ends, so a quorum always has the expiry times in memory.
    private static long changeLeader(PlanBuilder builder, long at) {
        // Without early elections, the followers would still wait for a leader without power when the next server ends.
        boolean isKilled =
                builder.random.nextBoolean() || !builder.setting.failover().detectsSilence();
        builder.add(at, isKilled ? ActionType.KILL : ActionType.POWER, 0);
        builder.add(at + 1000, ActionType.START, 0);
        builder.add(at + 5000, ActionType.HAND_OVER, 0, 0);
        builder.add(at + 6500, ActionType.HAND_OVER, 0, 0);
        return builder.random.nextInt(7000, 9000);
    }

    /// A pause before makes the timeouts grow.
    private static long loseServer(PlanBuilder builder, long at) {
        builder.add(at, ActionType.FREEZE, builder.anyServer(), builder.random.nextInt(6000));
        long begin = at + 7000;
        int server = builder.random.nextBoolean() ? 0 : builder.anyServer();
        switch (builder.random.nextInt(6)) {
            case 0 -> builder.add(begin, ActionType.SLOW_DISK, server, DiskFaults.STALLED);
            case 1 -> builder.add(begin, ActionType.CUT, builder.anyServer(), 0);
            case 2 -> {
                // The winner of an election loses its electors.
                for (int elector = 1; elector <= builder.setting.servers(); elector++) {
                    builder.add(begin, ActionType.CUT_OFF_AT, elector, CrashPoint.LEADER_DIALED.number());
                }
                builder.add(begin, ActionType.FREEZE, 0, 3000);
            }
            case 3 -> {
                // A leader whose disk hangs suspects no follower, so it stays until syncLimit.
                builder.add(begin - 2000, ActionType.SLOW_DISK, 0, DiskFaults.STALLED);
                builder.add(begin, ActionType.PARTITION, 0);
            }
            default -> builder.add(begin, ActionType.PARTITION, server);
        }
        builder.add(begin + LONG_FAULT_MILLIS, ActionType.HEAL);
        builder.add(begin + LONG_FAULT_MILLIS, ActionType.REPAIR_DISK, 0);
        return begin + LONG_FAULT_MILLIS + CALM_START_MILLIS - at;
    }
}
