package io.quorate.acceptance.baddays;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.baddays.Journal.Kind;
import io.quorate.acceptance.harness.Flavor;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The comparison of the coordinator with Curator, from journals with known contents.
final class LibraryVerdictTest {
    private static final String HOLDER = "coordinator-holds-4s-at-0";
    private static final String CURATOR_HOLDER = "curator-holds-4s-at-0";
    private static final String NEEDLESS = "quiet on QUORATE: " + HOLDER + " gives up a provable lease";
    private static final int END_MILLIS = 30_000;

    private final Journal journal = new Journal();

    @Test
    void oneStalledServerIsNoReasonToGiveUpALease() {
        stall(0, 7_000, 20_000);
        stall(1, 0, 0);
        stall(2, 0, 0);
        at(10_000, HOLDER, Kind.LEASE_LOST);

        assertThat(findings("quiet")).containsExactly(NEEDLESS);
    }

    @Test
    void twoStalledServersAreAReason() {
        stall(0, 7_000, 20_000);
        stall(1, 8_000, 9_500);
        stall(2, 0, 0);
        at(10_000, HOLDER, Kind.LEASE_LOST);

        assertThat(row("quiet", Flavor.QUORATE).leases())
                .containsExactly(new LostLease(HOLDER, nanos(10_000), true, 1));
        assertThat(findings("quiet")).isEmpty();
    }

    @Test
    void aStallIsNoReasonIfItIsBriefOrEarlierOrLater() {
        stall(0, 8_000, 8_500);
        stall(1, 1_000, 6_500);
        stall(2, 10_000, 20_000);
        at(10_000, HOLDER, Kind.LEASE_LOST);

        assertThat(row("quiet", Flavor.QUORATE).leases())
                .containsExactly(new LostLease(HOLDER, nanos(10_000), true, 3));
    }

    @Test
    void aLeaseMayEndWhileCuratorIsSuspended() {
        Stream.of(0, 1, 2).forEach(server -> stall(server, 0, 0));
        at(8_000, CURATOR_HOLDER, Kind.SUSPENDED);
        at(10_000, HOLDER, Kind.LEASE_LOST);
        assertThat(findings("quiet")).isEmpty();

        at(9_000, CURATOR_HOLDER, Kind.CONNECTED);
        assertThat(findings("quiet")).containsExactly(NEEDLESS);
    }

    @Test
    void oneMoreFailedCallIsWorse() {
        at(1_000, "kazoo-writes-at-0", Kind.FAILED);
        at(1_000, "coordinator-writes-at-0", Kind.FAILED);
        assertThat(findings("follower-cut")).containsExactly("follower-cut on QUORATE: failed requests 1 / 0 / 1");

        at(1_000, "curator-writes-at-1", Kind.FAILED);
        assertThat(findings("follower-cut")).isEmpty();
    }

    @Test
    void chanceMayCostOneSessionInATrialButNoneInTheSum() {
        at(1_000, HOLDER, Kind.LOST);
        LibraryRow unlucky = row("follower-cut", Flavor.QUORATE);
        assertThat(findings("quiet")).contains("quiet on QUORATE: lost sessions 1 / 0 / 0");
        assertThat(findings("follower-cut")).containsExactly("all days on QUORATE: lost sessions 1 / 0");

        at(1_000, CURATOR_HOLDER, Kind.LOST);
        at(9_000, CURATOR_HOLDER, Kind.LOST);
        assertThat(LibraryRow.findings(List.of(unlucky, row("follower-disk", Flavor.QUORATE))))
                .isEmpty();
        assertThat(LibraryRow.findings(List.of(unlucky, row("follower-disk", Flavor.APACHE))))
                .hasSize(1);
    }

    @Test
    void aDisconnectedCoordinatorOwnsItsLockUntilItsLeaseIsLost() {
        at(-1, HOLDER, Kind.ACQUIRED);
        at(1_000, HOLDER, Kind.DISCONNECTED);
        at(5_000, "coordinator-waits-at-1", Kind.ACQUIRED);
        at(7_000, HOLDER, Kind.LEASE_LOST);

        assertThat(findings("quiet")).containsExactly("quiet on QUORATE: two owners, s 2.0 / 0 / 0");
    }

    @Test
    void aWaiterThatNeverGetsADeadHoldersLockIsWorse() {
        at(-1, "coordinator-dies", Kind.ACQUIRED);
        at(0, "coordinator-dies", Kind.DIED);

        assertThat(findings("quiet")).containsExactly("quiet on QUORATE: dead holder's lock free, s > 30 / 0 / 0");
    }

    /// The witness completes its writes at once, except between these times.
    private void stall(int server, int fromMillis, int toMillis) {
        for (int millis = 0; millis < END_MILLIS; millis += Client.WRITE_PAUSE_MILLIS) {
            if (millis < fromMillis || millis >= toMillis) {
                at(millis, Client.witnesses().get(server).name(), Kind.WRITTEN);
            }
        }
    }

    private void at(int millis, String client, Kind kind) {
        journal.add(new Journal.Entry(nanos(millis), client, kind, "/lock"));
    }

    private static long nanos(int millis) {
        return TimeUnit.MILLISECONDS.toNanos(millis);
    }

    private List<String> findings(String day) {
        return LibraryRow.findings(List.of(row(day, Flavor.QUORATE)));
    }

    private LibraryRow row(String day, Flavor flavor) {
        Schedule schedule = Schedule.all(1).stream()
                .filter(each -> each.name().equals(day))
                .findFirst()
                .orElseThrow();
        return LibraryRow.of(schedule, flavor, journal, 0, nanos(END_MILLIS));
    }
}
