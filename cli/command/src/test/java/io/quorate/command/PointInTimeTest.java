package io.quorate.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.model.Zxid;
import java.time.LocalDateTime;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;

/// People name moments in several ways.
final class PointInTimeTest {
    @Test
    void aTxnIncludesItselfAndAllBefore() {
        PointInTime moment = PointInTime.parse("0x10000002a");
        assertThat(moment.includes(Zxid.of(1, 42), 0)).isTrue();
        assertThat(moment.includes(Zxid.of(1, 43), 0)).isFalse();
    }

    @Test
    void aTimeIsThatOfThisMachineUnlessItSaysOtherwise() {
        long millis = LocalDateTime.of(2026, 12, 19, 22, 0)
                .atZone(ZoneId.systemDefault())
                .toInstant()
                .toEpochMilli();
        assertThat(PointInTime.parse("2026-12-19T22:00").millis()).isEqualTo(millis);
        assertThat(PointInTime.parse("2026-12-19 22:00:00").millis()).isEqualTo(millis);
        assertThat(PointInTime.parse("1970-01-01T01:00:01,5+01:00").millis()).isEqualTo(1500);
        assertThat(PointInTime.parse("1970-01-01T00:00:01Z").millis()).isEqualTo(1000);
        assertThat(PointInTime.parse("1970-01-01T00:00:01Z").includes(Zxid.of(1, 1), 1001))
                .isFalse();
    }

    @Test
    void theEndIncludesEverything() {
        assertThat(PointInTime.parse("end").includes(new Zxid(Long.MAX_VALUE), Long.MAX_VALUE))
                .isTrue();
    }

    @Test
    void nonsenseIsExplained() {
        assertThatThrownBy(() -> PointInTime.parse("0xyz")).hasMessageContaining("neither a zxid");
        assertThatThrownBy(() -> PointInTime.parse("now-ish")).hasMessageContaining("such as 2026-12-19T22:00:00");
    }
}
