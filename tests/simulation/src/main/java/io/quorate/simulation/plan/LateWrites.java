package io.quorate.simulation.plan;

import io.quorate.replica.NewSessions;
import io.quorate.simulation.world.EnsembleSettings;
import java.util.random.RandomGenerator;

/// Lets clients write when the leader has closed their session, but their follower has not yet. The leader must then
/// tell that session from a local one, which it does not know either. Requests at random times hardly ever hit this.
final class LateWrites {
    /// The times of a plan are in milliseconds.
    private static final int MIN_LATENCY_MICROS = 1000;

    private static final int SESSIONS = 16;
    private static final int PIPELINES_PER_SESSION = 3;

    private LateWrites() {}

    static void addTo(PlanBuilder builder, RandomGenerator random) {
        EnsembleSettings setting = builder.setting;
        if (setting.service().newSessions() != NewSessions.UPGRADABLE
                || setting.latencyMicros() < MIN_LATENCY_MICROS
                || random.nextBoolean()) {
            return;
        }
        for (int session = 0; session < SESSIONS; session++) {
            long atMillis = random.nextLong(builder.millis());
            int client = 1 + random.nextInt(builder.clients);
            builder.add(atMillis, ActionType.END_SESSION, client);
            for (int i = 0; i < PIPELINES_PER_SESSION; i++) {
                long lateMillis = atMillis + Races.millisUntilCommit(setting, random);
                builder.add(lateMillis, ActionType.PIPELINE, client, random.nextLong());
            }
        }
    }
}
