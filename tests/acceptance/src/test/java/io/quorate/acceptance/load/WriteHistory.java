package io.quorate.acceptance.load;

/// Checks the writes 1, 2, 3 ... of the only writer of a znode. Other threads may only call {@link #applied}.
final class WriteHistory {
    private volatile int applied;
    private int sent;
    private long lastZxid;

    /// The highest write that is known to be applied.
    int applied() {
        return applied;
    }

    int sent() {
        return sent;
    }

    void onSent(int number) {
        sent = Math.max(sent, number);
    }

    void onAcknowledged(int number, long zxid) {
        if (number <= applied) {
            throw new AssertionError("the write %d was applied a second time, at 0x%x".formatted(number, zxid));
        }
        if (zxid <= lastZxid) {
            throw new AssertionError(
                    "the write %d has the zxid 0x%x, but an earlier one has 0x%x".formatted(number, zxid, lastZxid));
        }
        applied = number;
        lastZxid = zxid;
    }

    /// @param count the number of writes that the znode shows
    void onRead(int count) {
        if (count < applied) {
            throw new AssertionError(
                    "acknowledged writes are lost: %d were applied, but a read shows %d".formatted(applied, count));
        }
        if (count > sent) {
            throw new AssertionError("a read shows %d writes, but only %d were sent".formatted(count, sent));
        }
        applied = count;
    }
}
