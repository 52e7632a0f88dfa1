package io.quorate.simulation.plan;

import io.quorate.replica.EpochLimits;
import io.quorate.replica.NewSessions;
import io.quorate.replica.ServiceSettings;
import io.quorate.simulation.world.Chance;
import io.quorate.simulation.world.Membership;
import io.quorate.simulation.world.Misdeed;
import io.quorate.simulation.world.Others;
import io.quorate.simulation.world.Setting;
import io.quorate.storage.StorageSettings;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Generates a random plan from a seed. Each storm uses only a few kinds of fault, but often, because many
/// kinds together would mask each other's effects.
public final class Storm {
    /// Adds a fault and its repair to a plan.
    private interface Fault {
        void strike(Draft draft, long atMillis);
    }

    private static final List<Fault> FAULTS = List.of(
            MachineFaults::kill,
            MachineFaults::kill,
            MachineFaults::power,
            MachineFaults::powerInside,
            MachineFaults::powerInsideStart,
            MachineFaults::killInside,
            MachineFaults::crashAt,
            MachineFaults::crashAt,
            Schedules::crashLoop,
            Schedules::leftBehind,
            Schedules::deposed,
            Schedules::orphans,
            Schedules::lonePromises,
            MachineFaults::powerAll,
            MachineFaults::freeze,
            MachineFaults::clocks,
            NetworkFaults::cut,
            NetworkFaults::partition,
            Schedules::isolateOneByOne,
            Schedules::deposeLeader,
            Schedules::deposeLeader,
            NetworkFaults::slowLink,
            NetworkFaults::breakLinks,
            NetworkFaults::breakLinks,
            NetworkFaults::clients,
            DiskFaults::slowDisk,
            DiskFaults::failDisk,
            DiskFaults::fillDisk,
            DiskFaults::flip,
            DiskFaults::wipe,
            Schedules::rollingRestart,
            DiskFaults::purge);

    private static final List<Fault> CHANGES = List.of(
            MembershipChanges::join,
            MembershipChanges::join,
            MembershipChanges::leave,
            MembershipChanges::role,
            MembershipChanges::move,
            MembershipChanges::replace,
            MembershipChanges::interrupted,
            MembershipChanges::interrupted,
            MembershipChanges::orphaned,
            MembershipChanges::missed,
            MembershipChanges::halfWritten,
            MembershipChanges::fromOne,
            MembershipChanges::burst,
            MembershipChanges::farAway);

    /// The typical size of the state when clients write large znodes.
    private static final long LARGE_STATE_BYTES = 160_000;

    /// The minimum bandwidth, so that small messages still arrive in time.
    private static final long LEAST_BYTES_PER_SECOND = 8_000;

    private Storm() {}

    public static Plan of(long seed, int servers, Climate climate) {
        if (climate.zookeepers() == 0) {
            RandomGenerator random = new Chance(seed).stream("membership");
            return of(seed, membership(random, servers, climate.operators()), servers, climate);
        }
        Plan plan = of(seed, Membership.FIXED, servers, climate);
        RandomGenerator random = new Chance(seed).stream("others");
        long which = 0;
        while (Long.bitCount(which) < Math.min(climate.zookeepers(), servers - 1)) {
            which |= 1L << random.nextInt(servers);
        }
        Setting mixed = plan.setting()
                .with(new Others(
                        which, climate.faulty() ? misdeeds(random) : Set.of(), Others.LEAST_LEVELS + random.nextInt(3)))
                .inCompany();
        return new Plan(seed, mixed, plan.clients(), plan.calmAtMillis(), plan.actions());
    }

    /// One or two bugs; more would mask each other.
    private static Set<Misdeed> misdeeds(RandomGenerator random) {
        Misdeed[] all = Misdeed.values();
        Set<Misdeed> some = EnumSet.of(all[random.nextInt(all.length)]);
        some.add(all[random.nextInt(all.length)]);
        return some;
    }

    public static Plan of(long seed, int servers) {
        return of(seed, servers, Climate.USUAL);
    }

    private static Plan of(long seed, Membership membership, int servers, Climate climate) {
        Chance chance = new Chance(seed);
        RandomGenerator random = chance.stream("plan for " + servers);
        boolean extensions = chance.stream("extensions").nextInt(3) == 0;
        int snapSizeBytes = pick(chance.stream("snapshots"), 0, 0, 0, 2000, 20_000);
        Setting setting = setting(random, servers, service(chance, servers), extensions)
                .with(snapSizeBytes, epoch(chance.stream("epochs")))
                .with(membership);
        if (climate.narrow()) {
            setting = narrowed(setting, chance.stream("ways"));
        }
        Draft draft = new Draft(random, setting);
        draw(draft, climate);
        return new Plan(seed, draft.setting(), draft.clients(), draft.millis(), draft.actions());
    }

    /// Chooses the bandwidth so that a snapshot takes between half of `initLimit` and ten times `initLimit`.
    private static Setting narrowed(Setting setting, RandomGenerator random) {
        int initLimitTicks = pick(random, 2, 3, 5, 10);
        long initLimitMillis = (long) initLimitTicks * setting.tickMillis();
        long quarters = pick(random, 2, 6, 12, 24, 40);
        long bytesPerSecond =
                Math.max(LEAST_BYTES_PER_SECOND, 4_000 * LARGE_STATE_BYTES / (quarters * initLimitMillis));
        return setting.with(bytesPerSecond, initLimitTicks, pick(random, 2, 3, 5));
    }

    private static ServiceSettings service(Chance chance, int servers) {
        boolean linearizableReads = chance.stream("reads").nextInt(4) == 0;
        int watchHistoryBytes = pick(chance.stream("watches"), 300, 5000, 1 << 20);
        boolean readOnlyMode = chance.stream("read-only").nextInt(3) == 0;
        // Local sessions make no sense with a single server.
        NewSessions newSessions = servers == 1 ? NewSessions.GLOBAL : newSessions(chance);
        return new ServiceSettings(true, linearizableReads, watchHistoryBytes, newSessions, readOnlyMode);
    }

    /// A quarter of the storms have reconfigurations. Some of the others have observers or weighted groups.
    private static Membership membership(RandomGenerator random, int servers, boolean operators) {
        boolean reconfigurable = random.nextInt(4) == 0 || operators;
        boolean grouped = random.nextInt(4) == 0;
        if (!reconfigurable && (servers == 1 || random.nextInt(8) > 0)) {
            return Membership.FIXED;
        }
        int observers = pick(random, 0, 1, 2);
        int spares = reconfigurable ? pick(random, 0, 1, 2) : 0;
        int groups = grouped ? 1 + random.nextInt(3) : 0;
        return new Membership(reconfigurable, observers, spares, random.nextBoolean(), groups);
    }

    private static EpochLimits epoch(RandomGenerator random) {
        int handOver = pick(random, 0, 0, 0, 20, 200);
        return handOver == 0 ? EpochLimits.DEFAULT : new EpochLimits(handOver, handOver + random.nextInt(50));
    }

    private static NewSessions newSessions(Chance chance) {
        return switch (chance.stream("sessions").nextInt(4)) {
            case 0 -> NewSessions.LOCAL;
            case 1 -> NewSessions.UPGRADABLE;
            default -> NewSessions.GLOBAL;
        };
    }

    private static Setting setting(RandomGenerator random, int servers, ServiceSettings service, boolean extensions) {
        int recentTxns = pick(random, 2, 5, 30, 100, 500);
        StorageSettings storage = new StorageSettings(
                pick(random, 0, 512, 4096, 65536),
                pick(random, 0, 0, 0, 3000, 20_000),
                true,
                recentTxns,
                1 << 20,
                true,
                true,
                false);
        int latencyMicros = pick(random, 50, 300, 300, 2000, 30_000);
        int flushMicros = pick(random, 100, 2000, 2000, 10_000, 100_000);
        // With a slow network or disk, use long ticks so that a session does not expire before its first reply.
        boolean quick = latencyMicros + flushMicros < 10_000;
        return new Setting(
                servers,
                quick ? pick(random, 200, 1000, 2000) : 2000,
                pick(random, 5, 10, 10),
                pick(random, 2, 5, 5),
                pick(random, 10, 40, 150, 1000, 100_000),
                0,
                EpochLimits.DEFAULT,
                recentTxns,
                latencyMicros,
                flushMicros,
                service,
                extensions,
                storage,
                Others.NONE);
    }

    private static int pick(RandomGenerator random, int... values) {
        return values[random.nextInt(values.length)];
    }

    private static void draw(Draft draft, Climate climate) {
        RandomGenerator random = draft.random();
        for (int server = 1; server <= draft.setting().machines(); server++) {
            draft.add(random.nextInt(4) == 0 ? draft.millis(20) : random.nextInt(2000), Deed.START, server);
        }
        if (draft.setting().membership().reconfigurable()) {
            for (int i = random.nextInt(20) + (climate.operators() ? 1 : 0); i > 0; i--) {
                CHANGES.get(random.nextInt(CHANGES.size())).strike(draft, random.nextLong(draft.millis()));
            }
        }
        List<Fault> chosen = FAULTS.stream().filter(_ -> random.nextInt(3) == 0).toList();
        int strikes = chosen.isEmpty() ? 0 : 3 + random.nextInt(40);
        for (int i = 0; i < strikes; i++) {
            chosen.get(random.nextInt(chosen.size())).strike(draft, random.nextLong(draft.millis()));
        }
        operations(draft, climate.busy());
    }

    /// Schedules client operations at random times, some of them in bursts.
    private static void operations(Draft draft, int busy) {
        RandomGenerator random = draft.random();
        int count = busy * (50 + random.nextInt(800));
        for (int i = 0; i < count; i++) {
            long at = random.nextLong(draft.millis());
            int burst = random.nextInt(20) == 0 ? 1 + random.nextInt(15) : 1;
            int client = draft.anyClient();
            for (int j = 0; j < burst; j++) {
                draft.add(at + random.nextInt(10), Deed.OPERATE, client, random.nextLong());
            }
        }
    }
}
