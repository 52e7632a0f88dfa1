package io.quorate.simulation.plan;

import io.quorate.replica.EpochLimits;
import io.quorate.replica.FailoverSettings;
import io.quorate.replica.GuardSettings;
import io.quorate.replica.NewSessions;
import io.quorate.simulation.world.EnsembleSettings;
import io.quorate.simulation.world.Membership;
import io.quorate.simulation.world.RandomStreams;
import io.quorate.simulation.world.ZooKeeperBug;
import io.quorate.simulation.world.ZooKeeperPeers;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Generates a random plan from a seed. Each storm uses only a few kinds of fault, but often, because many
/// kinds together would mask each other's effects.
public final class StormGenerator {
    /// Adds a fault and its repair to a plan.
    private interface Fault {
        void addTo(PlanBuilder builder, long atMillis);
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
            FaultSequences::crashLoop,
            FaultSequences::laggingServer,
            FaultSequences::unnoticedIsolation,
            FaultSequences::uncommittedTxns,
            FaultSequences::epochsAcceptedAlone,
            MachineFaults::powerAll,
            MachineFaults::freeze,
            MachineFaults::clocks,
            NetworkFaults::cut,
            NetworkFaults::partition,
            FaultSequences::isolateOneByOne,
            FaultSequences::deposeLeader,
            FaultSequences::deposeLeader,
            NetworkFaults::slowLink,
            NetworkFaults::breakLinks,
            NetworkFaults::breakLinks,
            NetworkFaults::clients,
            DiskFaults::slowDisk,
            DiskFaults::failDisk,
            DiskFaults::fillDisk,
            DiskFaults::flip,
            DiskFaults::wipe,
            FaultSequences::rollingRestart,
            DiskFaults::purge);

    private static final List<Fault> CHANGES = List.of(
            MembershipChanges::join,
            MembershipChanges::join,
            MembershipChanges::leave,
            MembershipChanges::changeRole,
            MembershipChanges::move,
            MembershipChanges::replace,
            MembershipChanges::crashDuringChange,
            MembershipChanges::crashDuringChange,
            MembershipChanges::uncommittedChange,
            MembershipChanges::missedChange,
            MembershipChanges::powerFailureDuringChange,
            MembershipChanges::changeOfSingleVoter,
            MembershipChanges::burst,
            MembershipChanges::partitionObservers);

    private static final List<Fault> LEADER_CHANGES = List.of(
            LeaderChanges::handOver,
            LeaderChanges::handOver,
            LeaderChanges::stop,
            LeaderChanges::crashDuringHandOver,
            LeaderChanges::crashDuringHandOver,
            LeaderChanges::slowLeaderDisk,
            LeaderChanges::freezeLeader,
            LeaderChanges::suspendLeader,
            LeaderChanges::unnoticedHandOver,
            LeaderChanges::unnoticedHandOver);

    private static final List<Fault> DISASTERS = List.of(
            Disasters::loseMinority,
            Disasters::loseMinority,
            Disasters::hiddenDamage,
            Disasters::outvote,
            Disasters::staleLeader,
            Disasters::lostPromise);

    /// The typical size of the state when clients write large znodes.
    private static final long LARGE_STATE_BYTES = 160_000;

    /// The minimum bandwidth, so that small messages still arrive in time.
    private static final long MIN_BYTES_PER_SECOND = 8_000;

    /// Every n-th seed is one of the {@link BadDays}.
    private static final int BAD_DAY_SEEDS = 7;

    private StormGenerator() {}

    public static Plan of(long seed, int servers, StormOptions options) {
        RandomStreams streams = new RandomStreams(seed);
        RandomGenerator random = streams.stream("plan for " + servers);
        if (servers >= 3 && options.equals(StormOptions.DEFAULT) && seed % BAD_DAY_SEEDS == 0) {
            return BadDays.of(seed, servers, random);
        }
        EnsembleSettings.Builder settings = settings(random, servers);
        settings.snapSizeBytes = pick(streams.stream("snapshots"), 0, 0, 0, 2000, 20_000);
        settings.epoch = epoch(streams.stream("epochs"));
        settings.linearizableReads = streams.stream("reads").nextInt(4) == 0;
        settings.readOnlyMode = streams.stream("read-only").nextInt(3) == 0;
        settings.failover = failover(streams.stream("failover"), settings.tickMillis);
        boolean heals = options.disasters() || streams.stream("healing").nextInt(8) > 0;
        boolean hasLimits = !options.narrow() && streams.stream("memory").nextInt(8) == 0;
        settings.guards = new GuardSettings(heals, hasLimits ? MemoryLimits.SMALLEST_BYTES : 0);
        settings.proxies = streams.stream("proxies").nextInt(4) == 0;
        // Otherwise a server hardly ever gets a snapshot while it holds clients.
        settings.snapshotsOnly =
                !options.narrow() && streams.stream("synchronization").nextInt(8) == 0;
        if (options.zookeepers() > 0) {
            // Mixed ensembles have no reconfiguration, extension operations or local sessions.
            settings.others = zooKeepers(streams.stream("others"), servers, options);
        } else {
            settings.membership = membership(streams.stream("membership"), servers, options.operators());
            settings.extensions = streams.stream("extensions").nextInt(3) == 0;
            // Local sessions make no sense with a single server.
            settings.newSessions = servers == 1 ? NewSessions.GLOBAL : newSessions(streams);
        }
        if (options.narrow()) {
            limitBandwidth(settings, streams.stream("ways"));
        }
        PlanBuilder builder = new PlanBuilder(random, settings.build());
        addActions(builder, options);
        if (options.disasters() || (heals && streams.stream("disasters").nextInt(4) == 0)) {
            addDisasters(builder);
        }
        if (hasLimits) {
            MemoryLimits.addTo(builder);
        }
        if (builder.setting.membership().reconfigurable()
                && streams.stream("ending").nextInt(4) == 0) {
            MembershipChanges.endWithAbandonedChange(builder);
        }
        RandomGenerator removal = streams.stream("removal");
        if (builder.setting.membership().reconfigurable() && removal.nextInt(8) == 0) {
            MembershipChanges.electRemovedLeader(builder, removal);
        }
        ClientLoad.addAroundFaults(builder, streams.stream("load"));
        Races.addTo(builder, streams.stream("races"));
        LateWrites.addTo(builder, streams.stream("late writes"));
        RandomGenerator limits = streams.stream("limits");
        if (limits.nextInt(6) == 0) {
            builder.add(limits.nextLong(builder.millis() / 2), ActionType.LIMIT, pick(limits, 1, 3, 20));
        }
        return new Plan(seed, builder.setting, builder.clients, builder.millis(), builder.actions());
    }

    private static ZooKeeperPeers zooKeepers(RandomGenerator random, int servers, StormOptions options) {
        long mask = 0;
        while (Long.bitCount(mask) < Math.min(options.zookeepers(), servers - 1)) {
            mask |= 1L << random.nextInt(servers);
        }
        return new ZooKeeperPeers(
                mask, options.faulty() ? bugs(random) : Set.of(), ZooKeeperPeers.MIN_DEPTH_LIMIT + random.nextInt(3));
    }

    /// One or two bugs; more would mask each other.
    private static Set<ZooKeeperBug> bugs(RandomGenerator random) {
        ZooKeeperBug[] all = ZooKeeperBug.values();
        Set<ZooKeeperBug> some = EnumSet.of(all[random.nextInt(all.length)]);
        some.add(all[random.nextInt(all.length)]);
        return some;
    }

    public static Plan of(long seed, int servers) {
        return of(seed, servers, StormOptions.DEFAULT);
    }

    /// Chooses the bandwidth so that a snapshot takes between half of `initLimit` and ten times `initLimit`.
    private static void limitBandwidth(EnsembleSettings.Builder settings, RandomGenerator random) {
        settings.initLimitTicks = pick(random, 2, 3, 5, 10);
        long initLimitMillis = (long) settings.initLimitTicks * settings.tickMillis;
        long quarters = pick(random, 2, 6, 12, 24, 40);
        settings.bytesPerSecond =
                Math.max(MIN_BYTES_PER_SECOND, 4_000 * LARGE_STATE_BYTES / (quarters * initLimitMillis));
        settings.syncLimitTicks = pick(random, 2, 3, 5);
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

    /// The times are in tenths of a tick. With a tick of two seconds, 50 and 0 give the defaults. The leader's timeout
    /// is always shorter than `syncLimit`.
    private static FailoverSettings failover(RandomGenerator random, int tickMillis) {
        int holdTenths = pick(random, 0, 5, 25, 25, 25, 100, 100, 100);
        int timeoutTenths = pick(random, 0, 4, 4, 10, 10, 15, 0, 0);
        return new FailoverSettings(holdTenths * tickMillis / 10, timeoutTenths * tickMillis / 10);
    }

    private static NewSessions newSessions(RandomStreams randomStreams) {
        return switch (randomStreams.stream("sessions").nextInt(4)) {
            case 0 -> NewSessions.LOCAL;
            case 1 -> NewSessions.UPGRADABLE;
            default -> NewSessions.GLOBAL;
        };
    }

    private static EnsembleSettings.Builder settings(RandomGenerator random, int servers) {
        EnsembleSettings.Builder settings = new EnsembleSettings.Builder();
        settings.servers = servers;
        settings.recentTxns = pick(random, 2, 5, 30, 100, 500);
        settings.preallocBytes = pick(random, 0, 512, 4096, 65536);
        settings.logSizeLimitBytes = pick(random, 0, 0, 0, 3000, 20_000);
        settings.latencyMicros = pick(random, 50, 300, 300, 2000, 30_000);
        settings.flushMicros = pick(random, 100, 2000, 2000, 10_000, 100_000);
        // With a slow network or disk, use long ticks so that a session does not expire before its first reply.
        boolean quick = settings.latencyMicros + settings.flushMicros < 10_000;
        settings.tickMillis = quick ? pick(random, 200, 1000, 2000) : 2000;
        settings.initLimitTicks = pick(random, 5, 10, 10);
        settings.syncLimitTicks = pick(random, 2, 5, 5);
        settings.snapCount = pick(random, 10, 40, 150, 1000, 100_000);
        return settings;
    }

    private static int pick(RandomGenerator random, int... values) {
        return values[random.nextInt(values.length)];
    }

    private static void addActions(PlanBuilder builder, StormOptions options) {
        RandomGenerator random = builder.random;
        for (int server = 1; server <= builder.setting.machines(); server++) {
            builder.add(random.nextInt(4) == 0 ? builder.millis(20) : random.nextInt(2000), ActionType.START, server);
        }
        if (builder.setting.membership().reconfigurable()) {
            for (int i = random.nextInt(20) + (options.operators() ? 1 : 0); i > 0; i--) {
                CHANGES.get(random.nextInt(CHANGES.size())).addTo(builder, random.nextLong(builder.millis()));
            }
        }
        List<Fault> chosen = FAULTS.stream().filter(_ -> random.nextInt(3) == 0).toList();
        int faultCount = chosen.isEmpty() ? 0 : 3 + random.nextInt(40);
        for (int i = 0; i < faultCount; i++) {
            chosen.get(random.nextInt(chosen.size())).addTo(builder, random.nextLong(builder.millis()));
        }
        operations(builder, options.busy());
        for (int i = random.nextBoolean() ? 0 : random.nextInt(10); i > 0; i--) {
            LEADER_CHANGES.get(random.nextInt(LEADER_CHANGES.size())).addTo(builder, random.nextLong(builder.millis()));
        }
    }

    /// The loss of a majority comes late, because fewer invariants are checked after a recovery.
    private static void addDisasters(PlanBuilder builder) {
        RandomGenerator random = builder.random;
        for (int i = 1 + random.nextInt(8); i > 0; i--) {
            DISASTERS.get(random.nextInt(DISASTERS.size())).addTo(builder, random.nextLong(builder.millis()));
        }
        if (random.nextInt(4) == 0) {
            Disasters.damageMany(builder, random.nextLong(builder.millis() / 2, builder.millis()));
        }
        for (int i = pick(random, 0, 0, 0, 0, 1, 1, 1, 2); i > 0; i--) {
            Disasters.recover(builder, random.nextLong(builder.millis() / 3, builder.millis()));
        }
    }

    /// Schedules client operations at random times, some of them in bursts.
    private static void operations(PlanBuilder builder, int busy) {
        RandomGenerator random = builder.random;
        int count = busy * (50 + random.nextInt(800));
        for (int i = 0; i < count; i++) {
            long at = random.nextLong(builder.millis());
            int burst = random.nextInt(20) == 0 ? 1 + random.nextInt(15) : 1;
            int client = builder.anyClient();
            for (int j = 0; j < burst; j++) {
                builder.add(at + random.nextInt(10), ActionType.OPERATE, client, random.nextLong());
            }
        }
    }
}
