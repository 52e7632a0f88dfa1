package io.quorate.simulation.plan;

import io.quorate.simulation.world.EnsembleSettings;
import java.util.random.RandomGenerator;

/// Gives servers different heaps, expressed as their default memory limits, and lets clients reach the limits.
final class MemoryLimits {
    /// A 16th of it holds the sessions of all clients.
    static final long SMALLEST_BYTES = 240_000;

    private MemoryLimits() {}

    static void addTo(PlanBuilder builder) {
        RandomGenerator random = builder.random;
        for (int server = 1; server <= builder.setting.machines(); server++) {
            builder.add(0, ActionType.MEMORY_LIMIT, server, anyLimit(random));
        }
        for (int i = random.nextInt(4); i > 0; i--) {
            int server = builder.anyServer();
            long at = random.nextLong(builder.millis());
            builder.add(at, ActionType.MEMORY_LIMIT, server, anyLimit(random));
            builder.add(at, ActionType.KILL, server);
            builder.add(at + builder.faultDuration(), ActionType.START, server);
        }
        addSmallObservers(builder);
        for (int i = 100 + random.nextInt(200); i > 0; i--) {
            builder.add(random.nextLong(builder.millis()), ActionType.GROW, builder.anyClient(), random.nextLong());
        }
        if (random.nextInt(4) == 0) {
            addMigration(builder);
        }
    }

    /// The tree grows without a limit, as with ZooKeeper. Then the servers restart with one.
    private static void addMigration(PlanBuilder builder) {
        RandomGenerator random = builder.random;
        long halfMillis = builder.millis() / 2;
        for (int i = 0; i < 200; i++) {
            builder.add(random.nextLong(halfMillis), ActionType.GROW, builder.anyClient(), random.nextLong());
        }
        for (int server = 1; server <= builder.setting.machines(); server++) {
            long at = halfMillis + random.nextLong(halfMillis / 2);
            builder.add(0, ActionType.MEMORY_LIMIT, server, 0);
            builder.add(at, ActionType.MEMORY_LIMIT, server, SMALLEST_BYTES + random.nextLong(SMALLEST_BYTES / 4));
            builder.add(at, ActionType.KILL, server);
            builder.add(at, ActionType.START, server);
        }
    }

    /// Observers may be too small for any tree. At the end they get enough heap, as all servers must then serve.
    private static void addSmallObservers(PlanBuilder builder) {
        EnsembleSettings setting = builder.setting;
        long lastMillis = builder.millis() - 1;
        boolean rolesChange = setting.membership().reconfigurable();
        for (int server = rolesChange ? 1 : setting.servers() + 1; server <= setting.machines(); server++) {
            if (!rolesChange && builder.random.nextBoolean()) {
                builder.add(0, ActionType.MEMORY_LIMIT, server, SMALLEST_BYTES / 3);
            }
            builder.add(lastMillis, ActionType.MEMORY_LIMIT, server, 0);
            builder.add(lastMillis, ActionType.KILL, server);
            builder.add(lastMillis, ActionType.START, server);
        }
    }

    private static long anyLimit(RandomGenerator random) {
        return random.nextInt(6) == 0 ? 0 : SMALLEST_BYTES + random.nextLong(SMALLEST_BYTES);
    }
}
