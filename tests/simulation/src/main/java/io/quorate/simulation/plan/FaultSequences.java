package io.quorate.simulation.plan;

import io.quorate.simulation.world.CrashPoint;
import java.util.List;

/// Adds sequences of faults to a plan that are harmful only in combination.
final class FaultSequences {
    /// The approximate duration of an election.
    private static final long ELECTION_MILLIS = 250;

    private static final List<CrashPoint> TRUNCATION_POINTS =
            List.of(CrashPoint.TRUNC, CrashPoint.TRUNCATION_REQUESTED, CrashPoint.LOG_TRUNCATED);

    private FaultSequences() {}

    /// A server crashes repeatedly at the same point while another server is down.
    static void crashLoop(PlanBuilder builder, long at) {
        int server = builder.serverOrLeader();
        int point = builder.random.nextInt(CrashPoint.COUNT);
        int away = builder.serverOtherThan(server);
        builder.add(at, ActionType.KILL, away);
        builder.add(at, ActionType.KILL, server);
        long time = at;
        for (int i = 2 + builder.random.nextInt(3); i > 0; i--) {
            MachineFaults.crashAt(builder, time, server, point);
            builder.add(time, ActionType.START, server);
            time += 1 + builder.millis(8);
        }
        builder.add(time, ActionType.START, away);
        builder.add(time + builder.millis(8), ActionType.START, server);
    }

    /// A server is down while the others restart and lose their cached txns. Then either its synchronization is
    /// disturbed, or a rolling restart gives every server a chance to lead.
    static void laggingServer(PlanBuilder builder, long at) {
        int server = builder.anyServer();
        builder.add(at, ActionType.KILL, server);
        long time = at + builder.faultDuration();
        for (int other = 1; other <= builder.setting.machines(); other++) {
            if (other != server) {
                builder.add(time, ActionType.KILL, other);
                builder.add(time + 1, ActionType.START, other);
                time += builder.millis(8);
            }
        }
        builder.add(time, ActionType.START, server);
        if (builder.random.nextBoolean()) {
            disturbSynchronization(builder, time, server);
        } else {
            rollingRestart(builder, time + builder.faultDuration());
        }
    }

    /// The server's disk is slow, and the server loses the leader again before it has stored the synchronized
    /// data.
    private static void disturbSynchronization(PlanBuilder builder, long at, int server) {
        builder.add(at, ActionType.SLOW_DISK, server, 50 + builder.random.nextInt(300));
        long time = at + 1;
        if (builder.random.nextBoolean()) {
            builder.add(time, ActionType.CRASH_AT, 0, CrashPoint.NEW_LEADER.number(), 0);
            time += 3000 + builder.faultDuration();
            builder.add(time, ActionType.START, 0);
        }
        for (int i = 0; i < 6; i++) {
            time += 1 + builder.random.nextLong(1000);
            builder.add(time, ActionType.BREAK, 0, server, 0);
        }
        builder.add(time + builder.faultDuration(), ActionType.REPAIR_DISK, server);
    }

    /// The others notice at once that they have lost a server, but that server does not notice. One client
    /// writes, and random clients sync and read. The requests are sent either right after a new leader can
    /// exist, or spread over `syncLimit`.
    static void unnoticedIsolation(PlanBuilder builder, long at) {
        int server = builder.random.nextBoolean() ? 0 : builder.anyServer();
        for (int other = 1; other <= builder.setting.machines(); other++) {
            if (other != server) {
                builder.add(at, ActionType.BREAK, server, other, other);
            }
        }
        boolean soon = builder.random.nextBoolean();
        int writer = builder.anyClient();
        for (int i = 0; i < 20; i++) {
            builder.add(at + requestDelay(builder, soon), ActionType.OPERATE, writer, builder.random.nextLong());
            builder.add(at + requestDelay(builder, soon), ActionType.SYNC, builder.anyClient());
        }
    }

    private static long requestDelay(PlanBuilder builder, boolean soon) {
        return soon ? ELECTION_MILLIS + builder.millis(1) : builder.millis(builder.setting.syncLimitTicks());
    }

    /// An isolated server receives client requests and then crashes, so a leader is left with uncommitted txns.
    /// The others may or may not commit new txns before it restarts.
    static void uncommittedTxns(PlanBuilder builder, long at) {
        int server = builder.random.nextBoolean() ? 0 : builder.anyServer();
        builder.add(at, ActionType.PARTITION, server);
        for (int i = 0; i < 20; i++) {
            builder.operate(at + builder.millis(1));
        }
        long end = at + builder.setting.tickMillis();
        builder.add(end, builder.killOrPower(), server);
        builder.add(end, ActionType.HEAL);
        if (builder.random.nextBoolean()) {
            long back = end + builder.millis(2);
            builder.add(back, ActionType.START, server);
            crashInTruncation(builder, back);
            return;
        }
        long back = end + 5L * builder.setting.tickMillis();
        for (int i = 0; i < 20; i++) {
            builder.operate(end + builder.random.nextLong(back - end));
        }
        builder.add(back, ActionType.START, server);
        crashInTruncation(builder, back);
    }

    /// Arms every server to crash at a step of its next truncation.
    private static void crashInTruncation(PlanBuilder builder, long at) {
        int point = builder.anyOf(TRUNCATION_POINTS);
        for (int server = 1; server <= builder.setting.machines(); server++) {
            MachineFaults.crashAt(builder, at, server, point);
        }
        builder.add(at + 3000 + builder.faultDuration(), ActionType.START, 0);
    }

    static void rollingRestart(PlanBuilder builder, long at) {
        long pause = builder.millis(10) + 1;
        for (int server = 1; server <= builder.setting.machines(); server++) {
            builder.add(at + server * pause, ActionType.KILL, server);
            builder.add(at + server * pause + builder.random.nextLong(2 * pause), ActionType.START, server);
        }
    }

    /// Isolates random servers, one after the other.
    static void isolateOneByOne(PlanBuilder builder, long at) {
        long time = at;
        for (int i = 0; i < builder.setting.machines(); i++) {
            builder.add(time, ActionType.PARTITION, builder.serverOrLeader());
            time += builder.millis(15) + 1;
            builder.add(time, ActionType.HEAL);
            time += builder.millis(3);
        }
    }

    /// The leader is isolated with its clients until another leader is elected. Then the partition heals; the
    /// old leader may have been killed meanwhile.
    static void deposeLeader(PlanBuilder builder, long at) {
        int syncLimitMillis = builder.setting.syncLimitTicks() * builder.setting.tickMillis();
        builder.add(at, ActionType.PARTITION, 0);
        if (builder.random.nextBoolean()) {
            builder.add(at + builder.millis(2), ActionType.KILL, 0);
        }
        long healed = at + syncLimitMillis + builder.faultDuration();
        builder.add(healed, ActionType.HEAL);
        builder.add(healed + builder.millis(3), ActionType.START, 0);
    }

    /// The server with the highest id is elected repeatedly, and crashes each time after it has accepted a new
    /// epoch alone. The others continue in a lower epoch; then the server returns.
    static void epochsAcceptedAlone(PlanBuilder builder, long at) {
        int highest = builder.setting.machines();
        int away = (highest - 1) / 2;
        for (int server = 1; server <= away; server++) {
            builder.add(at, ActionType.KILL, server);
        }
        builder.add(at, ActionType.KILL, highest);
        long time = at;
        for (int i = 2 + builder.random.nextInt(2); i > 0; i--) {
            builder.add(time, ActionType.CRASH_AT, highest, CrashPoint.LEADER_INFO.number(), 0);
            builder.add(time, ActionType.START, highest);
            time += 3000 + builder.millis(5);
        }
        builder.add(time, ActionType.KILL, highest);
        for (int server = 1; server <= away; server++) {
            builder.add(time, ActionType.START, server);
        }
        builder.add(time + 3000 + builder.faultDuration(), ActionType.START, highest);
    }
}
