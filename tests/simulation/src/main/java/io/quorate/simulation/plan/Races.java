package io.quorate.simulation.plan;

import io.quorate.simulation.world.EnsembleSettings;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/// Lets clients read a znode while its change is being committed. A follower commits early only for
/// about one network delay before its leader, which reads at random times and paths do not hit.
final class Races {
    /// With nearer followers, the leader allows no early commits.
    private static final int MIN_LATENCY_MICROS = 1000;

    /// With more voters, no follower is a quorum with the leader.
    private static final int MAX_VOTERS = 3;

    /// Few storms have races, and few races have the writer at a follower and a reader at the leader.
    private static final int RACES = 48;

    /// Without a second client, or with linearizable reads, a race tests only the writer's replies.
    private static final int RACES_WITHOUT_STALE_READS = 8;

    private static final int READS_PER_CLIENT = 3;

    private Races() {}

    static void addTo(PlanBuilder builder, RandomGenerator random) {
        EnsembleSettings setting = builder.setting;
        if (setting.servers() > MAX_VOTERS || setting.latencyMicros() < MIN_LATENCY_MICROS) {
            return;
        }
        int races = builder.clients == 1 || setting.linearizableReads() ? RACES_WITHOUT_STALE_READS : RACES;
        for (int race = 0; race < races; race++) {
            long atMillis = random.nextLong(builder.millis());
            int writer = 1 + random.nextInt(builder.clients);
            builder.add(atMillis, ActionType.RACE_WRITE, writer);
            for (int reader = 1; reader <= builder.clients; reader++) {
                for (int i = 0; reader != writer && i < READS_PER_CLIENT; i++) {
                    builder.add(atMillis + millisUntilCommit(setting, random), ActionType.RACE_READ, reader);
                }
            }
        }
    }

    /// How long after a write a client must send a request that reaches a server near that write's commit. A follower
    /// commits early after three delays and a flush, the leader after four. The request takes one delay or two.
    static long millisUntilCommit(EnsembleSettings setting, RandomGenerator random) {
        long latencyMicros = setting.latencyMicros();
        return TimeUnit.MICROSECONDS.toMillis(2 * latencyMicros
                + setting.flushMicros() / 2
                + random.nextLong(2 * latencyMicros + setting.flushMicros()));
    }
}
