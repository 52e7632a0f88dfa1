package io.quorate.replica;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// Servers with different limits grant different timeouts to one session. The session must outlast every timeout that
/// its client may count on.
class ChangedSessionTimeoutTest {
    private static final int SHORT_MILLIS = 4000;
    private static final int LONG_MILLIS = 30_000;

    /// Long enough for a server to report its sessions to the leader.
    private static final int PAUSE_MILLIS = 1500;

    private final LockstepEnsemble ensemble = new LockstepEnsemble(3);

    private TestClient resumeAndFallSilent(int firstMillis, int secondMillis) {
        ensemble.begin();
        TestClient former = ensemble.open(1, firstMillis);
        ensemble.silent.add(former);
        ensemble.pass(PAUSE_MILLIS);
        TestClient client = ensemble.connectingClient(2, former.session, secondMillis);
        ensemble.silent.add(client);
        ensemble.pass(PAUSE_MILLIS);
        return client;
    }

    /// Counted from the creation of the session.
    private int millisUntilExpiryOf(TestClient client) {
        return 2 * PAUSE_MILLIS
                + ensemble.passUntil(() -> !ensemble.tree(1).sessions().containsKey(client.session));
    }

    /// The reply with the shorter timeout may be lost.
    @Test
    void aShorterTimeoutDoesNotEndTheSessionEarlier() {
        TestClient client = resumeAndFallSilent(LONG_MILLIS, SHORT_MILLIS);

        assertThat(millisUntilExpiryOf(client)).isBetween(LONG_MILLIS, LONG_MILLIS + SHORT_MILLIS);
    }

    /// The txn of the session has only the shorter timeout.
    @Test
    void aLongerTimeoutSurvivesAChangeOfLeader() {
        TestClient client = resumeAndFallSilent(SHORT_MILLIS, LONG_MILLIS);
        ensemble.kill(3);

        assertThat(millisUntilExpiryOf(client)).isGreaterThanOrEqualTo(PAUSE_MILLIS + LONG_MILLIS);
    }
}
