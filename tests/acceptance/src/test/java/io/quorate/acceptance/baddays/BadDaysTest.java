package io.quorate.acceptance.baddays;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.OnTestbed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// The {@link Comparison} under faults. The property `baddays.seed` draws other schedules.
@Tag("long")
@EnabledOnOs(OS.LINUX)
final class BadDaysTest extends OnTestbed {

    @Test
    void quorateIsNoWorseThanZooKeeperAndItsClientNoWorseThanCurator() throws Exception {
        new Comparison(testbed, Archive.TARGET.resolve("bad-days"), 6)
                .assertNoWorse(Schedule.all(Long.getLong("baddays.seed", 1)));
    }
}
