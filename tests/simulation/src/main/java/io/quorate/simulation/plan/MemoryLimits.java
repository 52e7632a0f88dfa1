package io.quorate.simulation.plan;

import java.util.random.RandomGenerator;

/// Gives servers different memory limits, and lets clients reach them.
final class MemoryLimits {
    /// An eighth of it holds the sessions of all clients.
    static final long SMALLEST_BYTES = 120_000;

    private MemoryLimits() {}

    static void addTo(PlanBuilder builder) {
        RandomGenerator random = builder.random();
        for (int server = 1; server <= builder.setting().machines(); server++) {
            builder.add(0, ActionType.MEMORY_LIMIT, server, anyLimit(random));
        }
        for (int i = random.nextInt(4); i > 0; i--) {
            int server = builder.anyServer();
            long at = random.nextLong(builder.millis());
            builder.add(at, ActionType.MEMORY_LIMIT, server, anyLimit(random));
            builder.add(at, ActionType.KILL, server);
            builder.add(at + builder.faultDuration(), ActionType.START, server);
        }
        for (int i = 100 + random.nextInt(200); i > 0; i--) {
            builder.add(random.nextLong(builder.millis()), ActionType.GROW, builder.anyClient(), random.nextLong());
        }
    }

    private static long anyLimit(RandomGenerator random) {
        return random.nextInt(6) == 0 ? 0 : SMALLEST_BYTES + random.nextLong(SMALLEST_BYTES);
    }
}
