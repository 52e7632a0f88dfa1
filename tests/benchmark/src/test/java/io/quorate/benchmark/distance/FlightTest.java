package io.quorate.benchmark.distance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/// Times are in nanoseconds of no clock.
final class FlightTest {
    private static final long MILLI = 1_000_000;

    private static ByteBuffer bytes(int count) {
        return ByteBuffer.allocate(count);
    }

    @Test
    void whatLeavesArrivesHalfARoundTripLater() {
        var flight = new Flight(new Distance(80, 0), 0);
        assertThat(flight.dueNanos()).isEqualTo(Long.MAX_VALUE);
        flight.depart(bytes(10), 5 * MILLI);
        flight.depart(bytes(20), 6 * MILLI);
        flight.end(7 * MILLI);
        assertThat(flight.dueNanos()).isEqualTo(45 * MILLI);
        flight.taken(10);
        assertThat(flight.dueNanos()).isEqualTo(46 * MILLI);
        assertThat(flight.arrived().remaining()).isEqualTo(20);
        assertThat(flight.isEnd()).isFalse();
        flight.taken(20);
        assertThat(flight.dueNanos()).isEqualTo(47 * MILLI);
        assertThat(flight.isEnd()).isTrue();
    }

    @Test
    void nothingLeavesBeforeTheConnectionStands() {
        var flight = new Flight(new Distance(20, 0), 20 * MILLI);
        flight.depart(bytes(1), 0);
        assertThat(flight.dueNanos()).isEqualTo(30 * MILLI);
    }

    /// 8 Mbit/s are 1,000 bytes in a millisecond.
    @Test
    void aNarrowLineSendsOneAfterTheOtherAndTakesNoMoreThanItCanCarrySoon() {
        var flight = new Flight(new Distance(2, 8), 0);
        flight.depart(bytes(3_000), 0);
        assertThat(flight.hasRoom(0)).isTrue();
        flight.depart(bytes(4_000), 0);
        assertThat(flight.dueNanos()).isEqualTo(4 * MILLI);
        assertThat(flight.hasRoom(0)).isFalse();
        assertThat(flight.hasRoom(flight.roomAtNanos())).isTrue();
        flight.taken(3_000);
        assertThat(flight.dueNanos()).isEqualTo(8 * MILLI);
    }

    @Test
    void whatIsOnItsWayIsBounded() {
        var flight = new Flight(new Distance(1000, 0), 0);
        int pieces = 0;
        while (flight.hasRoom(0)) {
            flight.depart(bytes(1 << 20), 0);
            pieces++;
        }
        assertThat(pieces).isEqualTo(4);
        flight.taken(1 << 20);
        assertThat(flight.hasRoom(0)).isTrue();
    }
}
