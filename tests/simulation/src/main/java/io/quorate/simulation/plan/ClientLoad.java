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
            ActionType.BREAK);

    /// About the duration of an election.
    private static final int ELECTION_MILLIS = 300;

    /// A write crosses the network this often until a follower has its commit.
    private static final int HOPS = 5;

    private static final int MAX_BROKEN_LINKS = 16;

    private ClientLoad() {}

    static void addAroundFaults(PlanBuilder builder, RandomGenerator random) {
        if (!builder.setting().failover().holdsClients()) {
            return;
        }
        // In every other storm, learners lose their link and return to the same leader.
        for (int left = random.nextBoolean() ? random.nextInt(MAX_BROKEN_LINKS) : 0; left > 0; left--) {
            int learner = 1 + random.nextInt(builder.setting().machines());
            builder.add(random.nextLong(builder.millis()), ActionType.BREAK, 0, learner, 0);
        }
        builder.actions().stream()
                .filter(action -> SUDDEN_FAULTS.contains(action.actionType()))
                .forEach(fault -> addAround(fault.atMillis(), builder, random));
    }

    private static void addAround(long faultMillis, PlanBuilder builder, RandomGenerator random) {
        EnsembleSettings setting = builder.setting();
        long writeMillis =
                TimeUnit.MICROSECONDS.toMillis((long) HOPS * setting.latencyMicros() + setting.flushMicros());
        for (int client = 1; client <= builder.clients(); client++) {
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
