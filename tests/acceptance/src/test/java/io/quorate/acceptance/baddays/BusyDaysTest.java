package io.quorate.acceptance.baddays;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.OnTestbed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// The {@link Comparison} under load. The trials need all processors, so they run one at a time.
@Tag("long")
@EnabledOnOs(OS.LINUX)
final class BusyDaysTest extends OnTestbed {

    @Test
    void quorateIsNoWorseThanZooKeeperAndItsClientNoWorseThanCurator() throws Exception {
        new Comparison(testbed, Archive.TARGET.resolve("busy-days"), 1).assertNoWorse(Schedule.busyDays());
    }
}
