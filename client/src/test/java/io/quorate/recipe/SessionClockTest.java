package io.quorate.recipe;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/// With a timeout of 12 s, a lease lasts 10 s, and a follower may keep a request from the leader for 3 s.
final class SessionClockTest {
    private final SessionClock clock = new SessionClock(0);

    SessionClockTest() {
        clock.onHandshake(at(1), 12_000, true);
    }

    private static long at(int seconds) {
        return TimeUnit.SECONDS.toNanos(seconds);
    }

    @Test
    void onlyACommittedWriteGivesALease() {
        long provable = clock.provableAt(at(2));
        assertThat(clock.allowsLease(at(2))).isFalse();

        clock.onConfirmed(provable);

        assertThat(clock.remainingNanos(at(2))).isEqualTo(at(9));
    }

    @Test
    void aRequestCountsFromWhenItWasSentOnceTheLeaderMustKnowOfIt() {
        clock.onContact(at(2), at(4));

        assertThat(clock.provableAt(at(6))).isEqualTo(at(1));
        assertThat(clock.provableAt(at(7))).isEqualTo(at(2));
    }

    @Test
    void aWriteAfterAPauseDoesNotProveThatTheLeaderKnowsOfIt() {
        clock.onContact(at(2), at(2));

        clock.onConfirmed(clock.provableAt(at(11)));

        assertThat(clock.remainingNanos(at(11))).isEqualTo(at(1));
        assertThat(clock.allowsLease(at(11))).isFalse();
    }

    @Test
    void noLeaseIsGrantedThatWouldEndBeforeHeartbeatsCanRenewIt() {
        clock.onConfirmed(clock.provableAt(at(1)));

        // After a pause until 7 s, heartbeats follow at 8, 9, 10, 11 and 12 s. The lease would end at 11 s.
        assertThat(clock.allowsLease(at(7))).isFalse();
        assertThat(clock.allowsLease(at(6))).isTrue();
    }

    @Test
    void theShortestTimeoutOfASessionCountsAndANewSessionStartsAfresh() {
        clock.onHandshake(at(2), 60_000, false);
        clock.onConfirmed(at(2));
        assertThat(clock.remainingNanos(at(2))).isEqualTo(at(10));

        clock.onHandshake(at(3), 60_000, true);
        assertThat(clock.remainingNanos(at(3))).isZero();
        assertThat(clock.timeoutNanos()).isEqualTo(at(60));
    }
}
