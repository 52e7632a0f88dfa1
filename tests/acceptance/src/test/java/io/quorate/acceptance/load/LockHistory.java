package io.quorate.acceptance.load;

import io.quorate.acceptance.harness.Worker;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/// Checks that the holders of a lock exclude each other, and that their fencing tokens rise. Thread-safe.
final class LockHistory {
    private final List<Hold> open = new ArrayList<>();
    private final AtomicLong highestStored = new AtomicLong();

    long highestStored() {
        return highestStored.get();
    }

    /// Uses the lock. A write proves that the lock was held until then, so each read is judged after the next write.
    ///
    /// @param meanwhile runs between the first write and the second read
    void use(Hold hold, Worker.Work meanwhile) throws Exception {
        enter(hold);
        try {
            long acknowledged = highestStored.get();
            long before = hold.readStore();
            hold.writeStore();
            highestStored.accumulateAndGet(hold.token(), Math::max);
            if (before < acknowledged) {
                throw new AssertionError(
                        "an acknowledged write is lost: the token 0x%x was stored, but the next holder reads 0x%x"
                                .formatted(acknowledged, before));
            }
            if (before >= hold.token()) {
                throw new AssertionError("the fencing token 0x%x follows 0x%x".formatted(hold.token(), before));
            }
            meanwhile.once();
            long after = hold.readStore();
            hold.writeStore();
            if (after != hold.token()) {
                throw new AssertionError(
                        "two holders: 0x%x has written while 0x%x had the lock".formatted(after, hold.token()));
            }
        } finally {
            leave(hold);
        }
    }

    /// The new hold is asked last: if it is still valid, it was so when the other one was asked.
    private synchronized void enter(Hold hold) {
        for (Hold other : open) {
            if (other.isValid() && hold.isValid()) {
                throw new AssertionError("two holders: the leases 0x%x and 0x%x are valid at once"
                        .formatted(other.token(), hold.token()));
            }
        }
        open.add(hold);
    }

    private synchronized void leave(Hold hold) {
        open.remove(hold);
    }
}
