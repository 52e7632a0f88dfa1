package io.quorate.simulation.plan;

import io.quorate.simulation.world.CrashPoint;
import io.quorate.simulation.world.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/// Adds reconfigurations, and faults during them, to a plan.
final class MembershipChanges {
    private static final int MOST_VOTERS = 5;
    private static final long OBSERVED = 100;

    private static final List<CrashPoint> DURING = List.of(
            CrashPoint.CONFIGURATIONS_ORDERED,
            CrashPoint.COMMIT_AND_ACTIVATE,
            CrashPoint.PROPOSAL,
            CrashPoint.ACK,
            CrashPoint.NEW_LEADER,
            CrashPoint.UP_TO_DATE);

    private static final List<CrashPoint> RETURNING = List.of(
            CrashPoint.INSTALLATION_ORDERED,
            CrashPoint.SNAPSHOT_INSTALLED,
            CrashPoint.CONFIGURATIONS_ORDERED,
            CrashPoint.NEW_LEADER,
            CrashPoint.UP_TO_DATE);

    private MembershipChanges() {}

    /// A spare machine joins, sometimes as an observer first.
    static void join(Draft draft, long at) {
        Membership membership = draft.setting().membership();
        if (membership.spares() == 0) {
            role(draft, at);
            return;
        }
        RandomGenerator random = draft.random();
        int server = draft.setting().machines() - random.nextInt(membership.spares());
        draft.add(at, Deed.INSTALL, server);
        long later = at + draft.millis(10);
        if (random.nextBoolean()) {
            draft.add(later, Deed.ADD_OBSERVER, server);
            later += draft.millis(10);
        }
        draft.add(later, Deed.ADD_VOTER, server);
    }

    /// A server is removed. It usually keeps running for a while, and is sometimes added again.
    static void leave(Draft draft, long at) {
        int server = draft.random().nextInt(3) == 0 ? 0 : draft.someServer();
        draft.add(at, Deed.REMOVE, server);
        if (draft.random().nextBoolean()) {
            long gone = at + draft.millis(5);
            draft.add(gone, Deed.KILL, server == 0 ? draft.someServer() : server);
            draft.add(gone + draft.aWhile(), Deed.START, server == 0 ? draft.someServer() : server);
        }
        if (server != 0 && draft.random().nextBoolean()) {
            draft.add(at + draft.millis(20), Deed.ADD_VOTER, server);
        }
    }

    static void role(Draft draft, long at) {
        int server = draft.anyone();
        draft.add(at, draft.random().nextBoolean() ? Deed.ADD_VOTER : Deed.ADD_OBSERVER, server);
        if (draft.random().nextBoolean()) {
            draft.add(at + draft.millis(10), Deed.ADD_VOTER, server);
        }
    }

    /// A server gets a new address: first the reconfiguration, then a restart. The server may restart before it
    /// has saved the new configuration.
    static void move(Draft draft, long at) {
        if (draft.random().nextBoolean()) {
            changePorts(draft, at);
            return;
        }
        int server = draft.someServer();
        draft.add(at, Deed.MOVE, server);
        long restart = at + draft.millis(4);
        draft.add(restart, Deed.KILL, server);
        draft.add(restart + draft.millis(3), Deed.START, server);
    }

    /// Some or all servers get new ports. One server may be down and miss the change.
    private static void changePorts(Draft draft, long at) {
        RandomGenerator random = draft.random();
        int servers = draft.setting().servers();
        if (random.nextInt(3) == 0) {
            int away = draft.someServer();
            draft.add(at, Deed.KILL, away);
            draft.add(at + draft.aWhile(), Deed.START, away);
        }
        long[] some = LongStream.rangeClosed(1, servers)
                .filter(_ -> random.nextInt(4) > 0)
                .toArray();
        draft.add(at + 1, Deed.PORTS, some.length == 0 ? new long[] {0} : some);
    }

    /// Replaces the whole member list.
    static void replace(Draft draft, long at) {
        RandomGenerator random = draft.random();
        int machines = draft.setting().machines();
        for (int i = 0; i < draft.setting().membership().spares(); i++) {
            draft.add(at, Deed.INSTALL, machines - i);
        }
        int voters = 1 + random.nextInt(Math.min(MOST_VOTERS, machines));
        int first = random.nextInt(machines);
        List<Long> list = new ArrayList<>();
        list.add(random.nextInt(3) == 0 ? 1L + random.nextInt(3) : 0L);
        for (int i = 0; i < voters + (voters < machines ? random.nextInt(2) : 0); i++) {
            list.add((i < voters ? 0 : OBSERVED) + 1 + (first + i) % machines);
        }
        draft.add(
                at + draft.millis(10),
                Deed.MEMBERS,
                list.stream().mapToLong(Long::longValue).toArray());
    }

    /// A server crashes during a reconfiguration.
    static void interrupted(Draft draft, long at) {
        RandomGenerator random = draft.random();
        int server = random.nextInt(2) == 0 ? 0 : draft.someServer();
        int point = DURING.get(random.nextInt(DURING.size())).number();
        MachineFaults.crashAt(draft, at, server, point);
        change(draft, at + 1);
        long time = at;
        for (int i = 0; i < 3; i++) {
            time += 1 + draft.aWhile();
            draft.add(time, Deed.START, server);
        }
    }

    /// The leader proposes a reconfiguration that reaches few servers or none.
    static void orphaned(Draft draft, long at) {
        if (draft.random().nextBoolean()) {
            draft.add(at, Deed.PARTITION, 0, draft.someServer());
        } else {
            draft.add(at, Deed.CUT_OFF_AT, 0, CrashPoint.CONFIGURATIONS_ORDERED.number());
        }
        if (draft.random().nextBoolean()) {
            change(draft, at + draft.millis(1));
        } else {
            promote(draft, at + draft.millis(1));
        }
        long end = at + draft.millis(draft.setting().syncLimitTicks()) + 1;
        if (draft.random().nextBoolean()) {
            draft.add(end, draft.random().nextBoolean() ? Deed.KILL : Deed.POWER, 0);
        }
        draft.add(end + draft.millis(5), Deed.HEAL);
        draft.add(end + draft.aWhile(), Deed.START, 0);
    }

    /// An observer becomes a voter.
    private static void promote(Draft draft, long at) {
        int observers = draft.setting().membership().observers();
        int server = observers == 0
                ? draft.someServer()
                : draft.setting().servers() + 1 + draft.random().nextInt(observers);
        draft.add(at, Deed.ADD_VOTER, server);
    }

    /// A server misses a reconfiguration, and crashes again while it catches up.
    static void missed(Draft draft, long at) {
        int server = draft.someServer();
        draft.add(at, Deed.KILL, server);
        change(draft, at + 1);
        long back = at + draft.aWhile();
        MachineFaults.crashAt(
                draft,
                back,
                server,
                RETURNING.get(draft.random().nextInt(RETURNING.size())).number());
        for (int i = 0; i < 3; i++) {
            draft.add(back, Deed.START, server);
            back += 1 + draft.aWhile();
        }
    }

    /// Some disks are slow during a reconfiguration, then all servers lose power. A joining or leaving server
    /// may then have more txns than the voters.
    static void halfWritten(Draft draft, long at) {
        RandomGenerator random = draft.random();
        int machines = draft.setting().machines();
        for (int server = 1; server <= machines; server++) {
            if (random.nextBoolean()) {
                draft.add(at, Deed.SLOW_DISK, server, 20 + random.nextInt(200));
            }
        }
        change(draft, at);
        long millis = 1 + draft.millis(12);
        for (int i = 0; i < 30; i++) {
            draft.add(at + random.nextLong(millis), Deed.OPERATE, draft.anyClient(), random.nextLong());
        }
        draft.add(at + millis, Deed.REPAIR_DISK, 0);
        MachineFaults.powerAll(draft, at + millis);
    }

    /// The only voter has a slow disk, and crashes while another server is added or replaces it. The other
    /// server may then have more txns.
    static void fromOne(Draft draft, long at) {
        RandomGenerator random = draft.random();
        int only = draft.someServer();
        int other = draft.anyoneBut(only);
        draft.add(at, Deed.MEMBERS, 0, only);
        long later = at + draft.millis(20);
        draft.add(later, Deed.SLOW_DISK, only, 20 + random.nextInt(200));
        if (random.nextBoolean()) {
            draft.add(later, Deed.ADD_VOTER, other);
        } else {
            draft.add(later, Deed.MEMBERS, 0, other);
        }
        for (int i = 0; i < 30; i++) {
            draft.add(later + draft.millis(5), Deed.OPERATE, draft.anyClient(), random.nextLong());
        }
        draft.add(later + draft.millis(4), Deed.CRASH_AT, only, CrashPoint.LOG_FLUSHED.number(), 0);
        long back = later + draft.millis(10);
        draft.add(back, Deed.REPAIR_DISK, only);
        draft.add(back, Deed.START, only);
    }

    private static void change(Draft draft, long at) {
        switch (draft.random().nextInt(4)) {
            case 0 -> leave(draft, at);
            case 1 -> role(draft, at);
            case 2 -> join(draft, at);
            default -> replace(draft, at);
        }
    }

    /// Several reconfigurations in quick succession.
    static void burst(Draft draft, long at) {
        long time = at;
        for (int i = 2 + draft.random().nextInt(5); i > 0; i--) {
            change(draft, time);
            time += draft.millis(4);
        }
    }

    /// The observers are partitioned from the voters.
    static void farAway(Draft draft, long at) {
        Membership membership = draft.setting().membership();
        if (membership.observers() == 0) {
            role(draft, at);
            return;
        }
        long[] side = new long[membership.observers()];
        for (int i = 0; i < side.length; i++) {
            side[i] = 1L + draft.setting().servers() + i;
        }
        draft.add(at, Deed.PARTITION, side);
        draft.add(at + draft.aWhile(), Deed.HEAL);
    }
}
