package io.quorate.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.model.SessionId;
import org.junit.jupiter.api.Test;

class RecentlyClosedSessionsTest {
    @Test
    void keepsOnlyTheMostRecentSessions() {
        RecentlyClosedSessions ended = new RecentlyClosedSessions();
        for (long id = 0; id <= RecentlyClosedSessions.MAX_SIZE; id++) {
            ended.add(new SessionId(id));
        }

        assertThat(ended.contains(new SessionId(0))).isFalse();
        assertThat(ended.contains(new SessionId(1))).isTrue();
        assertThat(ended.contains(new SessionId(RecentlyClosedSessions.MAX_SIZE)))
                .isTrue();
    }
}
