package io.quorate.acceptance.baddays;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.acceptance.harness.Flavor;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// The sample and the verdict of {@link NetworkDaysTest}.
final class CellTest {
    @Test
    void aSampleHasEachWeaknessAndEachEvent() {
        assertThat(Cell.sample(1)).isEqualTo(Cell.sample(1)).isNotEqualTo(Cell.sample(2));
        assertThat(Cell.sample(1)).extracting(Cell::weakness).containsExactly(Weakness.values());
        assertThat(Cell.sample(1)).extracting(Cell::event).contains(Event.values());
    }

    @Test
    void onlyLongSessionsDecideAndTheirDisconnectsHaveNoTolerance() {
        assertThat(row(new CellResult(3, true, 0, 6, 2, 1)).isWorse()).isFalse();
        assertThat(row(new CellResult(3.1, true, 0, 0, 0, 1)).isWorse()).isTrue();
        assertThat(row(new CellResult(1, true, 1, 0, 0, 1)).isWorse()).isTrue();
        assertThat(row(new CellResult(25, false, 6, 5, 4, 0)).line())
                .isEqualTo("| no-dns.pause | **> 25.0 / 1.5** | **6 / 0** | 5 / 0 | 4 / 0 | 0 / 0 |\n");
    }

    private static CellRow row(CellResult quorate) {
        return new CellRow(
                new Cell(Weakness.NO_DNS, Event.PAUSE),
                Map.of(Flavor.QUORATE, quorate, Flavor.APACHE, new CellResult(1.5, true, 0, 0, 0, 0)));
    }
}
