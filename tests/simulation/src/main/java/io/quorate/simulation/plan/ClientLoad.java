package io.quorate.simulation.plan;

import io.quorate.simulation.world.EnsembleSettings;
import java.util.EnumSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/// Makes clients busy around faults. At random times alone, a lost leader would seldom have requests in flight.
final class ClientLoad {
    /// The faults that may separate a server from its leader at a known time.
    private static final Set<ActionType> SUDDEN_FAULTS = EnumSet.of(
            ActionType.KILL,
            ActionType.POWER,
            ActionType.FREEZE,
            ActionType.CUT,
            ActionType.PARTITION,
            ActionType.BREAK,
            ActionType.BREAK_LEADER_LINK);

    /// About the duration of an election.
    private static final int ELECTION_MILLIS = 300;

    /// A write crosses the network this often until a follower has its commit.
    private static final int HOPS = 5;

    private static final int MAX_BROKEN_LINKS = 40;

    /// With more txns in a log file or in the cache, the leader can answer a short absence with a DIFF.
    private static final int FEW_TXNS = 40;

    /// Usually enough for two snapshots of the leader, after which it can purge the learner's last txn.
    private static final int ABSENCE_MILLIS = 5000;

    private static final int PIPELINES_DURING_ABSENCE = 24;
    private static final int RETAINED_SNAPSHOTS = 1;

    private ClientLoad() {}

    static void addAroundFaults(PlanBuilder builder, RandomGenerator random) {
        if (!builder.setting.failover().holdsClients()) {
            return;
        }
        // In every other storm, learners lose their link and return to the same leader.
        for (int left = random.nextBoolean() ? random.nextInt(MAX_BROKEN_LINKS) : 0; left > 0; left--) {
            breakLink(builder, random);
        }
        EnsembleSettings setting = builder.setting;
        boolean sessionsLast = setting.maxSessionTimeoutMillis() / 3 > ABSENCE_MILLIS;
        if (sessionsLast && setting.snapCount() <= FEW_TXNS && setting.recentTxns() <= FEW_TXNS) {
            for (int i = 0; i < 2 * setting.machines(); i++) {
                forceSnapshot(builder, 1 + i % setting.machines(), random.nextLong(builder.millis()), random);
            }
        }
        builder.actions().stream()
                .filter(action -> SUDDEN_FAULTS.contains(action.actionType()))
                .forEach(fault -> addAround(fault.atMillis(), builder, random));
    }

    private static void breakLink(PlanBuilder builder, RandomGenerator random) {
        int learner = 1 + random.nextInt(builder.setting.machines());
        long atMillis = random.nextLong(builder.millis());
        builder.add(atMillis, ActionType.BREAK_LEADER_LINK, learner);
        if (random.nextBoolean()) {
            delayCommits(builder, learner, atMillis);
        }
    }

    /// The other disks are slow, so writes from the former link are still uncommitted when the learner is back.
    private static void delayCommits(PlanBuilder builder, int learner, long atMillis) {
        EnsembleSettings setting = builder.setting;
        long factor = 2 + TimeUnit.MILLISECONDS.toMicros(setting.tickMillis()) / 4 / setting.flushMicros();
        for (int server = 1; server <= setting.machines(); server++) {
            if (server != learner) {
                builder.add(Math.max(0, atMillis - setting.tickMillis() / 2), ActionType.SLOW_DISK, server, factor);
                builder.add(atMillis + setting.tickMillis() / 2, ActionType.REPAIR_DISK, server);
            }
        }
    }

    /// The learner is paused while the leader commits many txns, perhaps a move among them, and purges its log.
    private static void forceSnapshot(PlanBuilder builder, int learner, long atMillis, RandomGenerator random) {
        builder.add(atMillis, ActionType.BREAK_LEADER_LINK, learner);
        builder.add(atMillis, ActionType.FREEZE, learner, ABSENCE_MILLIS);
        if (random.nextBoolean()) {
            builder.add(atMillis, ActionType.ABANDON, 1 + random.nextInt(builder.clients), random.nextLong());
        }
        for (int i = 0; i < PIPELINES_DURING_ABSENCE; i++) {
            int client = 1 + random.nextInt(builder.clients);
            builder.add(atMillis + random.nextInt(ABSENCE_MILLIS), ActionType.PIPELINE, client, random.nextLong());
        }
        builder.add(atMillis + ABSENCE_MILLIS - 1, ActionType.PURGE, 0, RETAINED_SNAPSHOTS);
    }

    private static void addAround(long faultMillis, PlanBuilder builder, RandomGenerator random) {
        EnsembleSettings setting = builder.setting;
        long writeMillis =
                TimeUnit.MICROSECONDS.toMillis((long) HOPS * setting.latencyMicros() + setting.flushMicros());
        for (int client = 1; client <= builder.clients; client++) {
            int what = random.nextInt(12);
            if (what < 5) {
                long atMillis = faultMillis - random.nextLong(writeMillis + 2);
                builder.add(Math.max(0, atMillis), ActionType.PIPELINE, client, random.nextLong());
            } else if (what < 6) {
                builder.add(
                        faultMillis + random.nextInt(ELECTION_MILLIS), ActionType.PIPELINE, client, random.nextLong());
            } else if (what < 7) {
                long atMillis = faultMillis - random.nextLong(4 * writeMillis + 4);
                builder.add(Math.max(0, atMillis), ActionType.ABANDON, client, random.nextLong());
            }
        }
    }
}
