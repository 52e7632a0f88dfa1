package io.quorate.simulation.plan;

/// Adds network faults to a plan, between servers and between clients and servers.
final class NetworkFaults {
    private NetworkFaults() {}

    static void cut(PlanBuilder builder, long at) {
        int from = builder.serverOrLeader();
        builder.add(at, ActionType.CUT, from, builder.serverOtherThan(from));
        builder.add(at + builder.faultDuration(), ActionType.HEAL);
    }

    static void partition(PlanBuilder builder, long at) {
        long[] side = new long[1 + builder.random.nextInt(builder.setting.machines())];
        int first = builder.anyServer();
        for (int i = 0; i < side.length; i++) {
            side[i] = 1L + (first - 1 + i) % builder.setting.machines();
        }
        builder.add(at, ActionType.PARTITION, side);
        builder.add(at + builder.faultDuration(), ActionType.HEAL);
    }

    static void slowLink(PlanBuilder builder, long at) {
        int from = builder.serverOrLeader();
        builder.add(at, ActionType.SLOW_LINK, from, builder.serverOtherThan(from), 10 + builder.random.nextInt(500));
        builder.add(at + builder.faultDuration(), ActionType.HEAL);
    }

    static void breakLinks(PlanBuilder builder, long at) {
        int one = builder.serverOrLeader();
        int other = builder.serverOtherThan(one);
        int who = builder.random.nextInt(3);
        builder.add(at, ActionType.BREAK, one, other, who == 0 ? 0 : who == 1 ? one : other);
    }

    static void clients(PlanBuilder builder, long at) {
        if (builder.random.nextBoolean()) {
            builder.add(at, ActionType.BREAK_CLIENTS, builder.serverOrLeader());
        } else {
            builder.add(at, ActionType.CUT_CLIENT, builder.anyClient(), builder.serverOrLeader());
            builder.add(at + builder.faultDuration(), ActionType.HEAL);
        }
    }
}
