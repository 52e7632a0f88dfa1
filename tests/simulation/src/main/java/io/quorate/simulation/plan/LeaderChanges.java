package io.quorate.simulation.plan;

import io.quorate.simulation.world.CrashPoint;
import java.util.List;

/// Adds handovers to a plan, and faults of the leader that must cause one or must be noticed as silence.
final class LeaderChanges {
    /// Long enough for a leader to find that its disk stays slow.
    private static final int SLOW_DISK_MILLIS = 14_000;

    private static final int SLOW_FLUSH_MICROS = 200_000;
    private static final int WRITES_ON_SLOW_DISK = 60;

    /// Enough for most elections.
    private static final int ELECTION_MILLIS = 400;

    private static final List<CrashPoint> POINTS = List.of(
            CrashPoint.HAND_OVER,
            CrashPoint.HAND_OVER,
            CrashPoint.HAND_OVER_REQUEST,
            CrashPoint.HAND_OVER_REFUSED,
            CrashPoint.IN_SYNC,
            CrashPoint.LEADER_INFO,
            CrashPoint.NEW_LEADER);

    private LeaderChanges() {}

    /// Through any server to any server, even to one that cannot lead or does not exist. A second request may follow
    /// before the first is complete.
    static void handOver(PlanBuilder builder, long at) {
        operateAround(builder, at);
        request(builder, at);
        if (builder.random.nextInt(3) == 0) {
            request(builder, at + builder.random.nextInt(1 + builder.setting.latencyMicros() / 250));
        }
    }

    private static void request(PlanBuilder builder, long at) {
        builder.add(
                at,
                ActionType.HAND_OVER,
                builder.random.nextBoolean() ? 0 : builder.anyServer(),
                builder.random.nextInt(builder.setting.machines() + 2));
    }

    /// A server stops as on TERM, perhaps before its handover is complete.
    static void stop(PlanBuilder builder, long at) {
        operateAround(builder, at);
        long millis = builder.random.nextInt(builder.random.nextBoolean() ? 10 : 1000);
        builder.add(at, ActionType.STOP, builder.random.nextInt(3) == 0 ? builder.anyServer() : 0, millis);
        builder.add(at + millis + 1 + builder.faultDuration(), ActionType.START, 0);
    }

    static void crashDuringHandOver(PlanBuilder builder, long at) {
        int server = builder.serverOrLeader();
        if (builder.random.nextInt(3) == 0) {
            builder.add(at, ActionType.CUT_OFF_AT, server, builder.anyOf(POINTS));
            builder.add(at + 1000 + builder.faultDuration(), ActionType.HEAL);
        } else {
            MachineFaults.crashAt(builder, at, server, builder.anyOf(POINTS));
            builder.add(at + 1000 + builder.faultDuration(), ActionType.START, 0);
        }
        handOver(builder, at + 1);
    }

    /// The leader's disk stalls, or stays slow while clients write.
    static void slowLeaderDisk(PlanBuilder builder, long at) {
        if (builder.random.nextBoolean()) {
            builder.add(at, ActionType.SLOW_DISK, 0, DiskFaults.STALLED);
            operateAround(builder, at + 10);
            builder.add(at + builder.faultDuration(), ActionType.REPAIR_DISK, 0);
            return;
        }
        builder.add(at, ActionType.SLOW_DISK, 0, Math.max(8, SLOW_FLUSH_MICROS / builder.setting.flushMicros()));
        for (int i = 0; i < WRITES_ON_SLOW_DISK; i++) {
            builder.operate(at + builder.random.nextInt(SLOW_DISK_MILLIS));
        }
        builder.add(at + SLOW_DISK_MILLIS, ActionType.REPAIR_DISK, 0);
    }

    /// The pause is about as long as the leader's timeout, or much longer.
    static void freezeLeader(PlanBuilder builder, long at) {
        operateAround(builder, at);
        builder.add(
                at, ActionType.FREEZE, 0, builder.random.nextBoolean() ? builder.millis(3) : builder.faultDuration());
    }

    /// The leader's whole machine is suspended until another server leads. It then finds syncs from its clients, but
    /// no sign that it was replaced.
    static void suspendLeader(PlanBuilder builder, long at) {
        long replaced = at + builder.setting.failover().leaderTimeoutMillis();
        long resumed = replaced + ELECTION_MILLIS + builder.random.nextInt(2 * ELECTION_MILLIS);
        builder.add(at, ActionType.PARTITION, 0);
        builder.add(at, ActionType.FREEZE, 0, resumed - at);
        writeThenSync(builder, at, resumed);
        builder.add(resumed + builder.millis(2), ActionType.HEAL);
    }

    /// The followers' packets are delayed while the leader hands over. It gets syncs when the successor already
    /// commits, and then the replies to its earlier pings.
    static void unnoticedHandOver(PlanBuilder builder, long at) {
        for (int server = 1; server <= builder.setting.machines(); server++) {
            builder.add(at, ActionType.CUT, server, 0);
        }
        int timeoutMillis = builder.setting.failover().leaderTimeoutMillis();
        long request = at + (timeoutMillis > 0 ? timeoutMillis / 3 : builder.setting.tickMillis() / 2);
        builder.add(request, ActionType.HAND_OVER, 0, 0);
        writeThenSync(builder, request, request + ELECTION_MILLIS);
        builder.add(request + ELECTION_MILLIS + 1 + builder.random.nextInt(100), ActionType.HEAL);
    }

    /// One client is busy until `end`, and then all send a sync.
    private static void writeThenSync(PlanBuilder builder, long begin, long end) {
        int writer = builder.anyClient();
        for (int i = 0; i < 6; i++) {
            long atMillis = builder.random.nextLong(begin, end);
            builder.add(atMillis, ActionType.OPERATE, writer, builder.random.nextLong());
        }
        for (int client = 1; client <= builder.clients; client++) {
            builder.add(end, ActionType.SYNC, client);
        }
    }

    /// Requests that are in flight at that time.
    private static void operateAround(PlanBuilder builder, long at) {
        int millis = 2 + (builder.setting.latencyMicros() + builder.setting.flushMicros()) / 500;
        for (int i = 0; i < 6; i++) {
            builder.operate(Math.max(0, at + builder.random.nextInt(-millis, millis)));
        }
    }
}
