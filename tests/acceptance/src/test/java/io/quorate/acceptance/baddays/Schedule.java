package io.quorate.acceptance.baddays;

import static io.quorate.acceptance.baddays.Fault.Kind.CUT;
import static io.quorate.acceptance.baddays.Fault.Kind.CUT_INCOMING;
import static io.quorate.acceptance.baddays.Fault.Kind.CUT_LINK;
import static io.quorate.acceptance.baddays.Fault.Kind.CUT_OUTGOING;
import static io.quorate.acceptance.baddays.Fault.Kind.HANGING_DISK;
import static io.quorate.acceptance.baddays.Fault.Kind.HANGING_DISK_AND_CUT;
import static io.quorate.acceptance.baddays.Fault.Kind.KILL;
import static io.quorate.acceptance.baddays.Fault.Kind.PAUSE;
import static io.quorate.acceptance.baddays.Fault.Kind.STOP;
import static io.quorate.acceptance.baddays.Fault.Target.FOLLOWER;
import static io.quorate.acceptance.baddays.Fault.Target.LEADER;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/// Faults that follow each other, one at a time.
///
/// @param name selects the schedule, and names its files
record Schedule(String name, List<Fault> faults) {
    private static final int FAULTS_PER_DRAWN_SCHEDULE = 3;

    /// Longer than `syncLimit`, so that ZooKeeper reacts, too.
    private static final int LONG_MILLIS = 14_000;

    /// A client pings after a third of its session timeout, kazoo up to this much earlier.
    private static final int PING_JITTER_MILLIS = 400;

    /// The fixed schedules, and those of the seed.
    static List<Schedule> all(long seed) {
        // This lengthens a timeout that adapts to the gaps between packets.
        var jitter = new Fault(1_000, FOLLOWER, PAUSE, 5_000);
        var all = new ArrayList<>(List.of(
                of("quiet"),
                of("short-pause", new Fault(5_000, LEADER, PAUSE, 900)),
                of("leader-disk", new Fault(2_000, LEADER, HANGING_DISK, LONG_MILLIS)),
                of("follower-disk", new Fault(2_000, FOLLOWER, HANGING_DISK, LONG_MILLIS)),
                of("follower-cut", new Fault(2_000, FOLLOWER, CUT, LONG_MILLIS)),
                of("pause-then-cut", jitter, new Fault(2_000, LEADER, CUT, LONG_MILLIS)),
                of("disk-and-cut", new Fault(2_000, LEADER, HANGING_DISK_AND_CUT, LONG_MILLIS)),
                new Schedule("recurring-pauses", Collections.nCopies(7, new Fault(6_900, LEADER, PAUSE, 1_100)))));
        all.addAll(drawn(seed));
        return all;
    }

    private static Schedule of(String name, Fault... faults) {
        return new Schedule(name, List.of(faults));
    }

    /// Every seed has each of these faults once. It chooses their order, lengths and distances.
    private static List<Schedule> drawn(long seed) {
        var random = new Random(seed);
        var faults = new ArrayList<Fault>();
        for (Fault.Kind kind : List.of(PAUSE, CUT_OUTGOING, CUT_INCOMING, KILL, CUT_LINK, STOP)) {
            faults.add(draw(random, LEADER, kind));
        }
        for (Fault.Kind kind : List.of(PAUSE, CUT_OUTGOING, CUT_INCOMING, KILL, HANGING_DISK, STOP)) {
            faults.add(draw(random, FOLLOWER, kind));
        }
        Collections.shuffle(faults, random);
        var schedules = new ArrayList<Schedule>();
        for (int i = 0; i < faults.size(); i += FAULTS_PER_DRAWN_SCHEDULE) {
            String name = "seed-" + seed + (char) ('a' + schedules.size());
            schedules.add(new Schedule(name, List.copyOf(faults.subList(i, i + FAULTS_PER_DRAWN_SCHEDULE))));
        }
        return schedules;
    }

    private static Fault draw(Random random, Fault.Target target, Fault.Kind kind) {
        int lengthMillis = switch (kind) {
            case PAUSE, KILL, STOP -> 100 * random.nextInt(20, 31);
            // Not near `syncLimit`, where chance decides whether ZooKeeper reacts.
            case CUT, CUT_OUTGOING, CUT_INCOMING, CUT_LINK, HANGING_DISK, HANGING_DISK_AND_CUT ->
                random.nextBoolean() ? LONG_MILLIS : 100 * random.nextInt(20, 71);
        };
        return new Fault(100 * random.nextInt(50, 81), target, kind, lengthMillis);
    }

    /// How many clients of a paused server time out or not by chance, depending on when they last pinged.
    int borderlineClients() {
        return (int) Client.of("any").stream()
                        .filter(client -> client.server() == Client.LEADER)
                        .filter(client -> faults.stream().anyMatch(fault -> isBorderline(fault, client)))
                        .count()
                * Client.LIBRARIES;
    }

    private static boolean isBorderline(Fault fault, Client client) {
        int third = client.sessionMillis() / 3;
        return fault.kind() == PAUSE
                && fault.lengthMillis() > third - PING_JITTER_MILLIS
                && fault.lengthMillis() < 2 * third;
    }

    String description() {
        if (faults.isEmpty()) {
            return "no fault";
        }
        Fault first = faults.getFirst();
        if (faults.size() > 1 && faults.stream().allMatch(first::equals)) {
            return first + " every " + (first.afterMillis() + first.lengthMillis()) / 1000 + " s";
        }
        return faults.stream().map(Fault::toString).collect(joining(", "));
    }
}
