package io.quorate.acceptance.baddays;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.acceptance.harness.Archive;
import io.quorate.acceptance.harness.OnTestbed;
import io.quorate.acceptance.network.Network;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Pairs of a {@link Weakness} and an {@link Event} on a real {@link Network}. Quorate replaces a silent leader sooner
/// than ZooKeeper, and that must never cost more than ZooKeeper's waiting. Properties:
///
/// - `baddays.cells`: a regular expression for names such as `no-dns.pause`, or `.*` for all cells; default: the
///   sample of `tests.firstSeed`
/// - `baddays.systems`, `baddays.home`: see {@link Comparison}
/// - `baddays.together`: how many cells run at the same time, by their {@link Weakness#weight}; default: 7
/// - `baddays.znodes`: the size of the large tree; default: one million
@Tag("long")
@EnabledOnOs(OS.LINUX)
final class NetworkDaysTest extends OnTestbed {

    @Test
    void anEarlyElectionCostsNoMoreThanZooKeepersWaiting() throws Exception {
        assumeTrue(Network.isPermitted(), "creating namespaces is not permitted");
        String names = System.getProperty("baddays.cells");
        List<Cell> cells = names == null
                ? Cell.sample(Long.getLong("tests.firstSeed", 1))
                : Cell.all().stream().filter(cell -> cell.name().matches(names)).toList();
        assertThat(cells).as("cells named %s", names).isNotEmpty();
        var tree = new LargeTree(testbed.directory(), Integer.getInteger("baddays.znodes", 1_000_000));

        new CellComparison(testbed, Archive.TARGET.resolve("network-days"), tree, cells)
                .assertNoWorse(Integer.getInteger("baddays.together", 7));
    }
}
