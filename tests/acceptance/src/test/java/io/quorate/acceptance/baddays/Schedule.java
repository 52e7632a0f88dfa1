package io.quorate.acceptance.baddays;

import static io.quorate.acceptance.harness.Fault.CANNOT_RECEIVE;
import static io.quorate.acceptance.harness.Fault.CANNOT_SEND;
import static io.quorate.acceptance.harness.Fault.CUT_LINK;
import static io.quorate.acceptance.harness.Fault.FREEZE;
import static io.quorate.acceptance.harness.Fault.HANGING_DISK;
import static io.quorate.acceptance.harness.Fault.HANGING_DISK_AND_PARTITION;
import static io.quorate.acceptance.harness.Fault.KILL;
import static io.quorate.acceptance.harness.Fault.PARTITION;
import static io.quorate.acceptance.harness.Fault.STOP;
import static io.quorate.harness.Mode.FOLLOWER;
import static io.quorate.harness.Mode.LEADER;
import static java.util.stream.Collectors.joining;

import io.quorate.acceptance.harness.Fault;
import io.quorate.harness.Mode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Faults that follow each other, one at a time.
///
/// @param name selects the schedule, and names its files
/// @param overload runs instead of faults on a busy day
record Schedule(
        String name, List<Incident> incidents, @Nullable Overload overload) {
    private static final int FAULTS_PER_DRAWN_SCHEDULE = 3;

    /// Longer than `syncLimit`, so that ZooKeeper reacts, too.
    private static final int LONG_MILLIS = 14_000;

    Schedule(String name, List<Incident> incidents) {
        this(name, incidents, null);
    }

    static List<Schedule> busyDays() {
        return Stream.of(Overload.values())
                .map(overload ->
                        new Schedule(overload.name().toLowerCase(Locale.ROOT).replace('_', '-'), List.of(), overload))
                .toList();
    }

    List<Column> columns() {
        return overload == null
                ? List.copyOf(EnumSet.complementOf(EnumSet.of(Column.ELECTIONS)))
                : List.copyOf(EnumSet.complementOf(EnumSet.of(Column.DEAD_LOCK, Column.NEEDLESS_DISCONNECTS)));
    }

    /// The fixed schedules, and those of the seed.
    static List<Schedule> all(long seed) {
        // This lengthens a timeout that adapts to the gaps between packets.
        var jitter = new Incident(1_000, FOLLOWER, FREEZE, 5_000);
        var all = new ArrayList<>(List.of(
                of("quiet"),
                of("short-pause", new Incident(5_000, LEADER, FREEZE, 900)),
                of("leader-disk", new Incident(2_000, LEADER, HANGING_DISK, LONG_MILLIS)),
                of("follower-disk", new Incident(2_000, FOLLOWER, HANGING_DISK, LONG_MILLIS)),
                of("follower-cut", new Incident(2_000, FOLLOWER, PARTITION, LONG_MILLIS)),
                of("pause-then-cut", jitter, new Incident(2_000, LEADER, PARTITION, LONG_MILLIS)),
                of("disk-and-cut", new Incident(2_000, LEADER, HANGING_DISK_AND_PARTITION, LONG_MILLIS)),
                new Schedule("recurring-pauses", Collections.nCopies(7, new Incident(6_900, LEADER, FREEZE, 1_100)))));
        all.addAll(drawn(seed));
        return all;
    }

    private static Schedule of(String name, Incident... incidents) {
        return new Schedule(name, List.of(incidents));
    }

    /// Every seed has each of these faults once. It chooses their order, lengths and distances.
    private static List<Schedule> drawn(long seed) {
        var random = new Random(seed);
        var incidents = new ArrayList<Incident>();
        for (Fault fault : List.of(FREEZE, CANNOT_SEND, CANNOT_RECEIVE, KILL, CUT_LINK, STOP)) {
            incidents.add(draw(random, LEADER, fault));
        }
        for (Fault fault : List.of(FREEZE, CANNOT_SEND, CANNOT_RECEIVE, KILL, HANGING_DISK, STOP)) {
            incidents.add(draw(random, FOLLOWER, fault));
        }
        Collections.shuffle(incidents, random);
        var schedules = new ArrayList<Schedule>();
        for (int i = 0; i < incidents.size(); i += FAULTS_PER_DRAWN_SCHEDULE) {
            String name = "seed-" + seed + (char) ('a' + schedules.size());
            schedules.add(new Schedule(name, List.copyOf(incidents.subList(i, i + FAULTS_PER_DRAWN_SCHEDULE))));
        }
        return schedules;
    }

    private static Incident draw(Random random, Mode role, Fault fault) {
        int lengthMillis;
        if (fault == FREEZE || fault.stops() != Fault.Stops.NONE) {
            lengthMillis = 100 * random.nextInt(20, 31);
        } else {
            // Not near `syncLimit`, where chance decides whether ZooKeeper reacts.
            lengthMillis = random.nextBoolean() ? LONG_MILLIS : 100 * random.nextInt(20, 71);
        }
        return new Incident(100 * random.nextInt(50, 81), role, fault, lengthMillis);
    }

    boolean canDisconnect(Client client) {
        return incidents.stream().anyMatch(incident -> incident.canDisconnect(client));
    }

    /// Whether the time of its last ping decides if a fault disconnects the client.
    boolean isBorderline(Client client) {
        return incidents.stream().anyMatch(incident -> incident.canDisconnect(client) && !incident.outlasts(client));
    }

    /// Whether a fault can move the client to the target of a later fault.
    boolean canHitTwice(Client client) {
        return incidents.stream()
                .limit(Math.max(0, incidents.size() - 1))
                .anyMatch(incident -> incident.canDisconnect(client));
    }

    String description() {
        if (incidents.isEmpty()) {
            return overload == null ? "no fault" : overload.description;
        }
        Incident first = incidents.getFirst();
        if (incidents.size() > 1 && incidents.stream().allMatch(first::equals)) {
            return first + " every " + (first.afterMillis() + first.lengthMillis()) / 1000 + " s";
        }
        return incidents.stream().map(Incident::toString).collect(joining(", "));
    }
}
