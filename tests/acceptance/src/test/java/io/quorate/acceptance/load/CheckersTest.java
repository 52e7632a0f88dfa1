package io.quorate.acceptance.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

/// Each check of the clients accepts what is allowed, and fails for a broken promise.
final class CheckersTest {
    private final WriteHistory writes = new WriteHistory();
    private final EventOrder events = new EventOrder();
    private final LockHistory lock = new LockHistory();
    private byte[] store = Hold.encode(0);

    /// A holder whose writes always succeed, as with a broken lock.
    private Hold holder(long token, boolean valid) {
        return new Hold(token, () -> valid, () -> store, value -> store = value);
    }

    @Test
    void aWriteWithoutAReplyMayHaveHappenedOrNot() {
        writes.onSent(3);
        writes.onAcknowledged(1, 10);
        writes.onRead(1);
        writes.onRead(2);

        assertThat(writes.applied()).isEqualTo(2);
        assertThatThrownBy(() -> writes.onRead(1)).hasMessageContaining("lost");
        assertThatThrownBy(() -> writes.onRead(4)).hasMessageContaining("only 3 were sent");
    }

    @Test
    void writesHappenOnceAndTheirZxidsRise() {
        writes.onSent(2);
        writes.onAcknowledged(1, 10);

        assertThatThrownBy(() -> writes.onAcknowledged(1, 11)).hasMessageContaining("a second time");
        assertThatThrownBy(() -> writes.onAcknowledged(2, 10)).hasMessageContaining("an earlier one has 0xa");
    }

    @Test
    void eventsMayBeMissedOnlyBetweenConnections() {
        events.onCreated(5);
        events.onCreated(6);
        events.onConnectionChanged();
        events.onCreated(9);
        events.throwIfViolated();
        assertThat(events.hasReached(10)).isFalse();

        events.onCreated(11);
        assertThatThrownBy(events::throwIfViolated).hasMessageContaining("entry 11 after entry 9");
    }

    @Test
    void fencingTokensRiseAndStoredOnesStay() throws Exception {
        lock.use(holder(1, true), () -> {});
        lock.use(holder(3, true), () -> {});

        assertThatThrownBy(() -> lock.use(holder(2, true), () -> {})).hasMessage("the fencing token 0x2 follows 0x3");
        assertThatThrownBy(() -> lock.use(holder(4, true), () -> {})).hasMessageContaining("lost");
    }

    @Test
    void twoValidLeasesAreNoticed() throws Exception {
        lock.use(
                holder(1, true),
                () -> assertThatThrownBy(() -> lock.use(holder(2, true), () -> {}))
                        .hasMessageContaining("valid at once"));
    }

    @Test
    void aWriteOfAnotherHolderIsNoticed() {
        assertThatThrownBy(() -> lock.use(holder(1, false), () -> store = Hold.encode(2)))
                .hasMessage("two holders: 0x2 has written while 0x1 had the lock");
    }
}
